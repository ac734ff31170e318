// Reads a JSON list of YAML texts, and writes for each what Kubernetes' reader makes of it.
package main

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"runtime/debug"
	"strings"

	goyaml "go.yaml.in/yaml/v2"
	"sigs.k8s.io/yaml"
)

type row struct {
	JSON  string `json:"json,omitempty"`
	Error string `json:"error,omitempty"`
	// What the reader has overlooked in a text that it accepts.
	StrictError string `json:"strictError,omitempty"`
}

// Finds repeated keys, as kubectl's strict validation does, and errors behind the first node,
// where the reader stops.
func readStrictly(text string) error {
	decoder := goyaml.NewDecoder(strings.NewReader(text))
	decoder.SetStrict(true)
	for {
		var document any
		if err := decoder.Decode(&document); err == io.EOF {
			return nil
		} else if err != nil {
			return err
		}
	}
}

func main() {
	if len(os.Args) > 1 {
		info, _ := debug.ReadBuildInfo()
		fmt.Print(info)
		return
	}
	var texts []string
	if err := json.NewDecoder(os.Stdin).Decode(&texts); err != nil {
		panic(err)
	}
	rows := make([]row, len(texts))
	for i, text := range texts {
		if read, err := yaml.YAMLToJSON([]byte(text)); err != nil {
			rows[i].Error = err.Error()
		} else {
			rows[i].JSON = string(read)
			if err := readStrictly(text); err != nil {
				rows[i].StrictError = err.Error()
			}
		}
	}
	if err := json.NewEncoder(os.Stdout).Encode(rows); err != nil {
		panic(err)
	}
}
