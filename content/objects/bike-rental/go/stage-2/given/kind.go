package main

type Kind int

const (
	KindBike Kind = iota
	KindKayak
	KindTandem
)
