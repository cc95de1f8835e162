package main

// MailServer belongs to our provider.
type MailServer struct {
	network func(message string)
}

func (m MailServer) Deliver(address, subject, text string) {
	m.network("an email to " + address + ": " + subject + ": " + text)
}
