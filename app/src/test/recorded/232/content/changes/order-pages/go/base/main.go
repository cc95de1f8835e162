package main

import (
	"bufio"
	"fmt"
	"os"
	"regexp"
	"strconv"
	"strings"
)

var syntax = regexp.MustCompile("^(" + strings.Join([]string{
	`place \w+ \d{1,6}`,
	`import \w+ \d{1,6} \d{1,6}`,
	`cancel \d{1,6}`,
	`history \w+`,
	`wait \d{1,6}`,
}, "|") + ")$")

// number parses digits that syntax has already checked.
func number(word string) int {
	n, _ := strconv.Atoi(word)
	return n
}

func describe(orders []*Order) string {
	var text strings.Builder
	for _, o := range orders {
		fmt.Fprintf(&text, "order %d: %d cents at %d\n", o.ID, o.Cents, o.PlacedAt)
	}
	return text.String()
}

func run(book *OrderBook, words []string) (string, error) {
	switch words[0] {
	case "place":
		id, err := book.Add(words[1], number(words[2]), book.Now)
		return fmt.Sprint("order ", id), err
	case "import":
		id, err := book.Add(words[1], number(words[2]), number(words[3]))
		return fmt.Sprint("order ", id), err
	case "cancel":
		return "ok", book.Cancel(number(words[1]))
	case "history":
		return describe(book.History(words[1])) + "end", nil
	case "wait":
		book.Now += number(words[1])
	}
	return "ok", nil
}

func main() {
	book := NewOrderBook()
	for in := bufio.NewScanner(os.Stdin); in.Scan(); {
		words := strings.Fields(in.Text())
		if len(words) == 0 {
			continue
		}
		if !syntax.MatchString(strings.Join(words, " ")) {
			fmt.Println("error: bad command")
		} else if reply, err := run(book, words); err != nil {
			fmt.Println("error:", err)
		} else {
			fmt.Println(reply)
		}
	}
}
