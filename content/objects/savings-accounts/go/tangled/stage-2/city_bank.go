package main

type CityBank struct {
	accounts map[string]Account
}

var _ Bank = (*CityBank)(nil)

func NewCityBank() *CityBank {
	return &CityBank{accounts: map[string]Account{}}
}

func (b *CityBank) Open(owner string, kind Kind) {
	if kind == KindFixed {
		b.accounts[owner] = &FixedAccount{}
	} else if kind == KindChild {
		b.accounts[owner] = &ChildAccount{}
	} else {
		b.accounts[owner] = &BasicAccount{}
	}
}

func (b *CityBank) Deposit(owner string, amount int) {
	b.accounts[owner].Deposit(amount)
}

func (b *CityBank) Withdraw(owner string, amount int) bool {
	account := b.accounts[owner]
	if _, fixed := account.(*FixedAccount); fixed {
		return false
	}
	if _, child := account.(*ChildAccount); child && amount > 20 {
		return false
	}
	if account.Balance() < amount {
		return false
	}
	account.Withdraw(amount)
	return true
}

func (b *CityBank) Transfer(from, to string, amount int) bool {
	account := b.accounts[from]
	if _, fixed := account.(*FixedAccount); fixed {
		return false
	}
	if _, child := account.(*ChildAccount); child && amount > 20 {
		return false
	}
	if account.Balance() < amount {
		return false
	}
	account.Withdraw(amount)
	b.accounts[to].Deposit(amount)
	return true
}

func (b *CityBank) EndMonth() {
	for _, account := range b.accounts {
		if _, fixed := account.(*FixedAccount); fixed {
			continue
		}
		if _, child := account.(*ChildAccount); child {
			continue
		}
		fee := 2
		if account.Balance() < fee {
			fee = account.Balance()
		}
		account.Withdraw(fee)
	}
}

func (b *CityBank) Balance(owner string) int {
	return b.accounts[owner].Balance()
}
