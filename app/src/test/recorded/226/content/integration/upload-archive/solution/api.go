package main

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"time"
)

var (
	apiURL = os.Getenv("API_URL")
	client = &http.Client{Timeout: 30 * time.Second}

	// errTemporary is worth another attempt. Some of the bytes may have arrived.
	errTemporary = errors.New("the request failed")
)

// Refused is a status that trying again won't cure.
type Refused int

func (status Refused) Error() string {
	return fmt.Sprintf("Tamarack answered %d", int(status))
}

func get(path string, result any) error {
	return send(http.MethodGet, path, nil, result)
}

func post(path string, body map[string]any, result any) error {
	payload, err := json.Marshal(body)
	if err != nil {
		return err
	}
	return send(http.MethodPost, path, payload, result)
}

func put(path string, body []byte) error {
	return send(http.MethodPut, path, body, &struct{}{})
}

func send(method, path string, body []byte, result any) error {
	request, err := http.NewRequest(method, apiURL+path, bytes.NewReader(body))
	if err != nil {
		return err
	}
	if method == http.MethodPut {
		request.Header.Set("Content-SHA256", fmt.Sprintf("%x", sha256.Sum256(body)))
	}
	response, err := client.Do(request)
	if err != nil {
		return errTemporary
	}
	defer response.Body.Close()
	switch {
	case response.StatusCode >= 500 || response.StatusCode == http.StatusUnprocessableEntity:
		return errTemporary
	case response.StatusCode >= 400:
		return Refused(response.StatusCode)
	}
	return json.NewDecoder(response.Body).Decode(result)
}
