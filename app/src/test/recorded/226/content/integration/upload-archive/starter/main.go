package main

import (
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"strings"
)

var apiURL = os.Getenv("API_URL")

func upload(names []string) error {
	request, err := http.NewRequest(http.MethodPut, apiURL+"/v1/files/"+names[0], strings.NewReader("Hello"))
	if err != nil {
		return err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err != nil {
		return err
	}
	fmt.Println(string(body))
	return nil
}

func main() {
	if os.Args[1] == "upload" {
		if err := upload(os.Args[2:]); err != nil {
			log.Fatal(err)
		}
	}
}
