package main

import (
	"bufio"
	"fmt"
	"os"
	"regexp"
	"strings"
)

var syntax = regexp.MustCompile(
	`^((create|move|follow|unfollow) \w+ \w+|(following|delete|get) \w+|loads)$`)

func run(service *Service, words []string) (string, error) {
	switch words[0] {
	case "create":
		return "ok", service.Create(words[1], words[2])
	case "move":
		return "ok", service.Move(words[1], words[2])
	case "follow", "unfollow":
		return "ok", service.SetFollowing(words[1], words[2], words[0] == "follow")
	case "following":
		targets, err := service.Following(words[1])
		return strings.Join(append([]string{"following:"}, targets...), " "), err
	case "delete":
		return "ok", service.Delete(words[1])
	case "get":
		profile, err := service.Get(words[1])
		return fmt.Sprintf("%s: %s, followers: %d", words[1], profile.City, profile.Followers), err
	}
	return fmt.Sprint("loads: ", service.Loads), nil
}

func main() {
	service := NewService()
	for in := bufio.NewScanner(os.Stdin); in.Scan(); {
		words := strings.Fields(in.Text())
		if len(words) == 0 {
			continue
		}
		if !syntax.MatchString(strings.Join(words, " ")) {
			fmt.Println("error: bad command")
		} else if reply, err := run(service, words); err != nil {
			fmt.Println("error:", err)
		} else {
			fmt.Println(reply)
		}
	}
}
