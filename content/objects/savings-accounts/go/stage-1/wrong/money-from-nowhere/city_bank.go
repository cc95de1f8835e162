package main

var termsByKind = map[Kind]Terms{
	KindChecking: CheckingTerms{},
	KindFixed:    FixedTerms{},
}

type CityBank struct {
	accounts map[string]*Account
}

var _ Bank = (*CityBank)(nil)

func NewCityBank() *CityBank {
	return &CityBank{accounts: map[string]*Account{}}
}

func (b *CityBank) Open(owner string, kind Kind) {
	b.accounts[owner] = &Account{terms: termsByKind[kind]}
}

func (b *CityBank) Deposit(owner string, amount int) {
	b.accounts[owner].Deposit(amount)
}

func (b *CityBank) Withdraw(owner string, amount int) bool {
	return b.accounts[owner].Withdraw(amount)
}

func (b *CityBank) Transfer(from, to string, amount int) bool {
	b.Deposit(to, amount)
	return b.Withdraw(from, amount)
}

func (b *CityBank) EndMonth() {
	for _, account := range b.accounts {
		account.EndMonth()
	}
}

func (b *CityBank) Balance(owner string) int {
	return b.accounts[owner].Balance()
}
