package main

import (
	"bufio"
	"errors"
	"fmt"
	"os"
	"regexp"
	"strconv"
	"strings"
)

var commands = []string{
	"(login|refresh|logout|sessions) [a-z0-9]{1,16}", "advance [0-9]{1,6}", "purge",
}

func run(auth *AuthService, w []string) (string, error) {
	switch w[0] {
	case "login":
		return auth.Login(w[1]), nil
	case "refresh":
		return auth.Refresh(w[1])
	case "sessions":
		return fmt.Sprint(auth.CountSessions(w[1])), nil
	case "purge":
		return fmt.Sprint("purged ", auth.Purge()), nil
	case "logout":
		return "ok", auth.Logout(w[1])
	case "advance":
		auth.Advance(number(w[1]))
		return "ok", nil
	}
	return "", errors.New("bad command")
}

// number parses digits that the command's pattern has already checked.
func number(digits string) int64 {
	n, _ := strconv.ParseInt(digits, 10, 64)
	return n
}

func sequentialTokens() func() string {
	serial := 0
	return func() string {
		serial++
		return fmt.Sprint("t", serial)
	}
}

func main() {
	auth := NewAuthService(sequentialTokens())
	valid := regexp.MustCompile("^(" + strings.Join(commands, "|") + ")$")
	input := bufio.NewScanner(os.Stdin)
	for input.Scan() {
		words := strings.Fields(input.Text())
		if len(words) == 0 {
			continue
		}
		if !valid.MatchString(strings.Join(words, " ")) {
			fmt.Println("error: bad command")
		} else if output, err := run(auth, words); err != nil {
			fmt.Println("error:", err)
		} else {
			fmt.Println(output)
		}
	}
}
