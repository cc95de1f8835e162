package main

// mailbox is what one person sees of a chat. The other one has a mailbox of their own.
type mailbox struct{ owner, chat string }

// block says that a person doesn't get messages from the other.
type block struct{ person, other string }

// blockList knows who has blocked whom.
type blockList map[block]bool

func (b blockList) add(person, other string) {
	b[block{person, other}] = true
}

func (b blockList) remove(person, other string) {
	delete(b, block{person, other})
}

func (b blockList) allows(message Message, box mailbox) bool {
	return !b[block{box.owner, message.From}]
}

// directory knows the members of each group, and so where a message goes.
type directory map[string][]string

func (d directory) addGroup(name string, members []string) {
	d[name] = append([]string(nil), members...)
}

func (d directory) mailboxes(from, to string) []mailbox {
	members, isGroup := d[to]
	if !isGroup {
		return []mailbox{{from, to}, {to, from}}
	}
	var boxes []mailbox
	for _, member := range members {
		boxes = append(boxes, mailbox{member, to})
	}
	return boxes
}

// unreadCounts knows how many messages from others each mailbox got since its owner last read it.
type unreadCounts map[mailbox]int

func (u unreadCounts) count(message Message, box mailbox) {
	if message.From != box.owner {
		u[box]++
	}
}

func (u unreadCounts) reset(box mailbox) {
	delete(u, box)
}

func (u unreadCounts) of(box mailbox) int {
	return u[box]
}

type ChatServer struct {
	delivered map[mailbox][]Message
	unread    unreadCounts
	blocks    blockList
	directory directory
}

var _ Messenger = (*ChatServer)(nil)

func NewChatServer() *ChatServer {
	return &ChatServer{
		delivered: map[mailbox][]Message{},
		unread:    unreadCounts{},
		blocks:    blockList{},
		directory: directory{},
	}
}

func (s *ChatServer) CreateGroup(name string, members []string) {
	s.directory.addGroup(name, members)
}

func (s *ChatServer) Send(from, to, text string) {
	message := Message{from, text}
	for _, box := range s.directory.mailboxes(from, to) {
		s.deliver(message, box)
	}
}

func (s *ChatServer) Read(reader, chat string) []Message {
	s.unread.reset(mailbox{reader, chat})
	return append([]Message(nil), s.delivered[mailbox{reader, chat}]...)
}

func (s *ChatServer) Unread(reader, chat string) int {
	return s.unread.of(mailbox{reader, chat})
}

func (s *ChatServer) Block(person, other string) {
	s.blocks.add(person, other)
}

func (s *ChatServer) Unblock(person, other string) {
	s.blocks.remove(person, other)
}

func (s *ChatServer) deliver(message Message, box mailbox) {
	if !s.blocks.allows(message, box) {
		return
	}
	s.delivered[box] = append(s.delivered[box], message)
	s.unread.count(message, box)
}
