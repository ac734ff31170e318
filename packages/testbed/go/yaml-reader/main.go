// Reads a JSON list of YAML texts, and writes for each what Kubernetes' reader makes of it.
package main

import (
	"encoding/json"
	"fmt"
	"os"
	"runtime/debug"

	"sigs.k8s.io/yaml"
)

type row struct {
	JSON  string `json:"json,omitempty"`
	Error string `json:"error,omitempty"`
	// What kubectl's strict validation says of a text that is otherwise accepted.
	StrictError string `json:"strictError,omitempty"`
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
			if _, err := yaml.YAMLToJSONStrict([]byte(text)); err != nil {
				rows[i].StrictError = err.Error()
			}
		}
	}
	if err := json.NewEncoder(os.Stdout).Encode(rows); err != nil {
		panic(err)
	}
}
