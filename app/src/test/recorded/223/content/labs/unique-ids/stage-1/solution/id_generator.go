package main

import "fmt"

type IdGenerator struct {
	world  *World
	starts int
	count  int
}

func NewIdGenerator(world *World) *IdGenerator {
	// One character for each start, so no two lives of this server have the same number.
	world.Disk.Append("starts", "+")
	world.Disk.Sync()
	return &IdGenerator{world: world, starts: len(world.Disk.Read("starts"))}
}

func (g *IdGenerator) NewID(client string) {
	g.count++
	g.world.Reply(client, fmt.Sprintf("%s-%d-%d", g.world.Me, g.starts, g.count))
}
