package main

import (
	"errors"
	"fmt"
	"os"
	"time"
)

const (
	attempts   = 6
	pieceBytes = 4096
)

func upload(name string) error {
	content, err := os.ReadFile(name)
	if err != nil {
		return err
	}
	for attempt := 0; attempt < attempts; attempt++ {
		if len(content) <= pieceBytes {
			err = put("/v1/files/"+name, content)
		} else {
			err = sendRest(name, content)
		}
		if !errors.Is(err, errTemporary) {
			return err
		}
		time.Sleep(time.Second << attempt)
	}
	return fmt.Errorf("%s failed %d times", name, attempts)
}

func uploadAgain(name string) error {
	if err := os.Remove(noteFor(name)); err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	return upload(name)
}

// sendRest sends pieces from Tamarack's offset on, until one fails.
func sendRest(name string, content []byte) error {
	id, err := uploadID(name, len(content))
	if err != nil {
		return err
	}
	var progress struct{ Offset int }
	if err := get("/v1/uploads/"+id, &progress); err != nil {
		return err
	}
	for offset := progress.Offset; offset < len(content); offset += pieceBytes {
		piece := content[offset:min(offset+pieceBytes, len(content))]
		if err := put(fmt.Sprintf("/v1/uploads/%s?offset=%d", id, offset), piece); err != nil {
			return err
		}
	}
	return nil
}

// uploadID starts an upload, unless an earlier attempt or run did.
func uploadID(name string, size int) (string, error) {
	if saved, err := os.ReadFile(noteFor(name)); !errors.Is(err, os.ErrNotExist) {
		return string(saved), err
	}
	var started struct{ ID string }
	if err := post("/v1/uploads", map[string]any{"name": name, "size": size}, &started); err != nil {
		return "", err
	}
	return started.ID, os.WriteFile(noteFor(name), []byte(started.ID), 0o644)
}

func noteFor(name string) string {
	return name + ".upload"
}
