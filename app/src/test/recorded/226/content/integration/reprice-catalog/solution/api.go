package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"strings"
	"time"
)

const rowsMax = 10

var (
	apiURL      = os.Getenv("API_URL")
	client      = &http.Client{Timeout: 30 * time.Second}
	errNotFound = errors.New("not found")
)

type Product struct {
	ID       string `json:"id"`
	Name     string `json:"name"`
	Category string `json:"category"`
	Price    int64  `json:"price"`
	ETag     string `json:"etag"`
}

type Result struct {
	Status int
}

func listProducts() ([]Product, error) {
	var products []Product
	for path := "/v1/products"; path != ""; {
		response, err := client.Get(apiURL + path)
		if err != nil {
			return nil, err
		}
		var page struct{ Data []Product }
		if err := decode(response, &page); err != nil {
			return nil, err
		}
		products = append(products, page.Data...)
		path, _, _ = strings.Cut(strings.TrimPrefix(response.Header.Get("Link"), "<"), ">")
	}
	return products, nil
}

// read returns errNotFound if the product was deleted.
func read(id string) (Product, error) {
	response, err := client.Get(apiURL + "/v1/products/" + id)
	if err != nil {
		return Product{}, err
	}
	var body struct{ Data Product }
	err = decode(response, &body)
	return body.Data, err
}

// save returns a result for each row.
func save(rows []Product) ([]Result, error) {
	payload, err := json.Marshal(map[string][]Product{"rows": rows})
	if err != nil {
		return nil, err
	}
	response, err := client.Post(apiURL+"/v1/bulk", "application/json", bytes.NewReader(payload))
	if err != nil {
		return nil, err
	}
	var body struct{ Results []Result }
	err = decode(response, &body)
	return body.Results, err
}

func decode(response *http.Response, body any) error {
	defer response.Body.Close()
	switch response.StatusCode {
	case http.StatusOK:
		return json.NewDecoder(response.Body).Decode(body)
	case http.StatusNotFound:
		return errNotFound
	default:
		return fmt.Errorf("Larkspur answered %d", response.StatusCode)
	}
}
