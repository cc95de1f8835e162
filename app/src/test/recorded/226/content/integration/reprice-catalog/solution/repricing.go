package main

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
)

type Change struct {
	Before, After int64
}

// reprice gives every product its new price, and returns what changed, by ID.
func reprice(newPrice func(Product) int64) (map[string]Change, error) {
	changes := map[string]Change{}
	queue, err := listProducts()
	if err != nil {
		return nil, err
	}
	for {
		queue = slices.DeleteFunc(queue, func(product Product) bool { return newPrice(product) == product.Price })
		if len(queue) == 0 {
			return changes, nil
		}
		batch := queue[:min(rowsMax, len(queue))]
		queue = queue[len(batch):]
		rows := slices.Clone(batch)
		for i := range rows {
			rows[i].Price = newPrice(batch[i])
		}
		results, err := save(rows)
		if err != nil {
			return nil, err
		}
		for i, product := range batch {
			switch results[i].Status {
			case http.StatusOK:
				changes[product.ID] = Change{Before: product.Price, After: rows[i].Price}
			case http.StatusPreconditionFailed, http.StatusServiceUnavailable:
				// Any field may have changed, so decide again from a fresh copy.
				if fresh, err := read(product.ID); err == nil {
					queue = append(queue, fresh)
				} else if !errors.Is(err, errNotFound) {
					return nil, err
				}
			case http.StatusNotFound:
				// It was deleted.
			default:
				return nil, fmt.Errorf("Larkspur refused %s with %d", product.ID, results[i].Status)
			}
		}
	}
}
