// An engenho driver program that keeps one file for each resource. Test it with:
//
//	go build -o driver . && conformance --exec ./driver
//
// It reads one JSON-RPC request from each line of stdin, and writes one response to stdout. Logs go to stderr.
package main

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log"
	"os"
	"path/filepath"
	"strings"
	"syscall"
)

const pageBytes = 4_000_000

// Raise layoutVersion when the files change, and migrate older stores in prepareLayout.
const layoutVersion = "1"

// entry is one stored resource. encoding/json converts Envelope to and from base64.
type entry struct {
	Kind      string `json:"kind"`
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	Revision  string `json:"revision"`
	Envelope  []byte `json:"envelope"`
}

// params holds the parameters of every method.
type params struct {
	entry
	Address string `json:"address"`
	Create  bool   `json:"create"`
	After   string `json:"after"`
	Limit   int    `json:"limit"`
}

type object = map[string]any

// storeError is an error with one of engenho's codes, such as "locked".
type storeError struct{ code, message string }

func (e storeError) Error() string { return e.message }

type store struct {
	directory string
	lock      *os.File
}

func (s *store) open(p params) (any, error) {
	if !filepath.IsAbs(p.Address) {
		return nil, storeError{"invalid_reference", "the address must be a directory: write SCHEME:./data"}
	}
	s.directory = filepath.Join(p.Address, "entries")
	if _, err := os.Stat(s.directory); err != nil && !p.Create {
		return nil, storeError{"not_found", "there is no store in " + p.Address}
	}
	err := os.MkdirAll(s.directory, 0o700)
	if err != nil {
		return nil, err
	}
	if s.lock, err = os.Open(s.directory); err != nil {
		return nil, err
	}
	// The kernel releases the lock when this process ends, even after a crash.
	if syscall.Flock(int(s.lock.Fd()), syscall.LOCK_EX|syscall.LOCK_NB) != nil {
		return nil, storeError{"locked", p.Address + " is open in another process"}
	}
	if err := s.prepareLayout(p.Create); err != nil {
		return nil, err
	}
	capabilities := object{"durability": "process", "sharing": "exclusive"}
	return object{"protocol": 1, "name": "go-files", "capabilities": capabilities}, nil
}

// prepareLayout refuses an unknown layout. A store without a version has version 1.
func (s *store) prepareLayout(create bool) error {
	path := filepath.Join(s.directory, "layout")
	version, err := os.ReadFile(path)
	switch {
	case errors.Is(err, fs.ErrNotExist) && create:
		return s.replace(path, []byte(layoutVersion))
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err == nil && string(version) != layoutVersion:
		return storeError{"unsupported", fmt.Sprintf("the store has layout %.20q: upgrade this program", version)}
	}
	return err
}

// path hashes the reference, because names such as "/a" are valid and must not leave the directory.
func (s *store) path(e entry) string {
	hash := sha256.Sum256([]byte(fmt.Sprintf("%q %q %q", e.Kind, e.Namespace, e.Name)))
	return filepath.Join(s.directory, fmt.Sprintf("%x.json", hash))
}

func (s *store) load(p params) (any, error) {
	files, err := os.ReadDir(s.directory) // Sorted by name.
	if err != nil {
		return nil, err
	}
	entries, damaged, size := []entry{}, []object{}, 0
	for _, file := range files {
		if file.Name() <= p.After || !strings.HasSuffix(file.Name(), ".json") {
			continue
		}
		var e entry
		data, err := os.ReadFile(filepath.Join(s.directory, file.Name()))
		if err == nil {
			err = json.Unmarshal(data, &e)
		}
		if err != nil {
			damaged = append(damaged, object{"where": file.Name(), "reason": err.Error()})
			continue
		}
		entries = append(entries, e)
		size += len(data)
		if len(entries) >= p.Limit || size >= pageBytes {
			return object{"entries": entries, "damaged": damaged, "next": file.Name()}, nil
		}
	}
	return object{"entries": entries, "damaged": damaged}, nil
}

func (s *store) put(p params) (any, error) {
	data, err := json.Marshal(p.entry)
	if err != nil {
		return nil, err
	}
	return nil, s.replace(s.path(p.entry), data)
}

// replace renames a complete file into place, so that a crash leaves the old one or the new one.
func (s *store) replace(path string, data []byte) error {
	temporary := filepath.Join(s.directory, "write.tmp")
	if err := os.WriteFile(temporary, data, 0o600); err != nil {
		return err
	}
	return os.Rename(temporary, path)
}

func (s *store) remove(p params) (any, error) {
	if err := os.Remove(s.path(p.entry)); !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	return nil, nil
}

func errorObject(err error) object {
	// Without "data", the host assumes that a write may have happened.
	result := object{"code": 1, "message": err.Error()}
	if known, ok := errors.AsType[storeError](err); ok {
		result["data"] = object{"code": known.code}
	}
	return result
}

func main() {
	s := &store{}
	methods := map[string]func(params) (any, error){"open": s.open, "load": s.load, "put": s.put, "remove": s.remove}
	// Not bufio.Scanner, whose lines are limited to 64 KiB. The encoder writes each response at once, with a line break.
	decoder, encoder := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for {
		var request struct {
			ID     int64
			Method string
			Params params
		}
		if err := decoder.Decode(&request); err == io.EOF {
			return
		} else if err != nil {
			log.Fatal(err)
		}
		response := object{"jsonrpc": "2.0", "id": request.ID}
		if method, ok := methods[request.Method]; !ok {
			response["error"] = errorObject(errors.New("unknown method " + request.Method))
		} else if result, err := method(request.Params); err != nil {
			response["error"] = errorObject(err)
		} else {
			response["result"] = result
		}
		if err := encoder.Encode(response); err != nil {
			log.Fatal(err)
		}
	}
}
