package main

import (
	"encoding/json"
	"fmt"
	"log"
	"os"
	"strconv"
)

const journal = "sale.json"

func discounted(price, percent int64) int64 {
	return (price*(100-percent) + 50) / 100
}

func preview(category string, percent int64) error {
	products, err := listProducts()
	if err != nil {
		return err
	}
	for _, product := range products {
		if product.Category == category {
			fmt.Println(product.ID, product.Price, discounted(product.Price, percent))
		}
	}
	return nil
}

func sale(category string, percent int64) error {
	changes, err := reprice(func(product Product) int64 {
		if product.Category == category {
			return discounted(product.Price, percent)
		}
		return product.Price
	})
	if err != nil {
		return err
	}
	text, err := json.Marshal(changes)
	if err != nil {
		return err
	}
	return os.WriteFile(journal, text, 0o644)
}

func undo() error {
	text, err := os.ReadFile(journal)
	if err != nil {
		return err
	}
	var changes map[string]Change
	if err := json.Unmarshal(text, &changes); err != nil {
		return err
	}
	_, err = reprice(func(product Product) int64 {
		if change, found := changes[product.ID]; found && change.After == product.Price {
			return change.Before
		}
		return product.Price
	})
	return err
}

func run(args []string) error {
	if args[0] == "undo" {
		return undo()
	}
	percent, err := strconv.ParseInt(args[2], 10, 64)
	if err != nil {
		return err
	}
	if args[0] == "preview" {
		return preview(args[1], percent)
	}
	return sale(args[1], percent)
}

func main() {
	if err := run(os.Args[1:]); err != nil {
		log.Fatal(err)
	}
}
