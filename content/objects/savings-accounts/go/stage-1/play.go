package main

import "strconv"

func onsitePlay(setup string) onsiteActs {
	kinds := map[string]Kind{"checking": KindChecking, "fixed": KindFixed}
	var bank Bank = NewCityBank()
	return onsiteActs{
		`(\w+) opens a (\w+) account`: func(words []string) string {
			bank.Open(words[0], kinds[words[1]])
			return ""
		},
		`(\w+) deposits (\d+)`: func(words []string) string {
			bank.Deposit(words[0], onsiteNumber(words[1]))
			return ""
		},
		`(\w+) (?P<outcome>withdraws|can't withdraw) (\d+)`: func(words []string) string {
			if bank.Withdraw(words[0], onsiteNumber(words[1])) {
				return "withdraws"
			}
			return "can't withdraw"
		},
		`(\w+) (?P<outcome>sends|can't send) (\w+) (\d+)`: func(words []string) string {
			if bank.Transfer(words[0], words[1], onsiteNumber(words[2])) {
				return "sends"
			}
			return "can't send"
		},
		`The month ends`: func(words []string) string {
			bank.EndMonth()
			return ""
		},
		`(\w+) has (?P<outcome>-?\d+)`: func(words []string) string {
			return strconv.Itoa(bank.Balance(words[0]))
		},
	}
}
