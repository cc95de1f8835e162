package main

import (
	"strconv"
	"strings"
)

const (
	perMillisecond = 1024
	reserve        = 500 * perMillisecond // half a second
)

// An ID has 41 bits for the time, 10 for a counter, and 2 for the server.
type IdGenerator struct {
	world  *World
	server int
	limit  int
	last   int // time and counter as one number
}

func NewIdGenerator(world *World) *IdGenerator {
	g := &IdGenerator{world: world}
	g.server, _ = strconv.Atoi(world.Me[1:])
	// We may have used every number up to the limit before a crash.
	if limits := strings.Fields(world.Disk.Read("limits")); len(limits) > 0 {
		g.limit, _ = strconv.Atoi(limits[len(limits)-1])
	}
	g.last = g.limit
	return g
}

func (g *IdGenerator) NewID(client string) {
	// While the clock is behind, we count on. A full counter carries over into the time.
	g.last = max(g.last+1, g.world.Now*perMillisecond)
	if g.last > g.limit {
		g.limit = g.last + reserve
		g.world.Disk.Append("limits", strconv.Itoa(g.limit)+"\n")
		g.world.Disk.Sync()
	}
	g.world.Reply(client, g.last*4+g.server)
}
