package main

import (
	"encoding/json"
	"fmt"
	"log"
	"net/http"
	"os"
)

var apiURL = os.Getenv("API_URL")

func preview(category, percent string) error {
	response, err := http.Get(apiURL + "/v1/products")
	if err != nil {
		return err
	}
	defer response.Body.Close()
	var page struct {
		Data []struct {
			ID string `json:"id"`
		} `json:"data"`
	}
	if err := json.NewDecoder(response.Body).Decode(&page); err != nil {
		return err
	}
	fmt.Println("The first page has", len(page.Data), "products.")
	return nil
}

func main() {
	if os.Args[1] == "preview" {
		if err := preview(os.Args[2], os.Args[3]); err != nil {
			log.Fatal(err)
		}
	}
}
