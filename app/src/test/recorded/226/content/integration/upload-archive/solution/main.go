package main

import (
	"errors"
	"fmt"
	"log"
	"net/http"
	"os"
	"time"
)

type File struct {
	Status     string
	CheckAfter int `json:"check_after"`
}

func waitFor(pending []string) error {
	for len(pending) > 0 {
		var unfinished []string
		pause := 0
		for _, name := range pending {
			var file File
			if err := get("/v1/files/"+name, &file); err != nil {
				return err
			}
			switch file.Status {
			case "processing":
				pause = max(pause, file.CheckAfter)
				unfinished = append(unfinished, name)
			case "failed":
				if err := uploadAgain(name); err != nil {
					return err
				}
				unfinished = append(unfinished, name)
			default:
				fmt.Println(name, file.Status)
			}
		}
		pending = unfinished
		time.Sleep(time.Duration(pause) * time.Second)
	}
	return nil
}

func run(names []string) error {
	for _, name := range names {
		err := get("/v1/files/"+name, &File{})
		if errors.Is(err, Refused(http.StatusNotFound)) {
			err = upload(name)
		}
		if err != nil {
			return err
		}
	}
	return waitFor(names)
}

func main() {
	if err := run(os.Args[2:]); err != nil {
		log.Fatal(err)
	}
}
