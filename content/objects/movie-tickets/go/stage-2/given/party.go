package main

// Party is a group of people who want to sit together.
type Party struct {
	Adults, Children int
}

func (p Party) Size() int {
	return p.Adults + p.Children
}
