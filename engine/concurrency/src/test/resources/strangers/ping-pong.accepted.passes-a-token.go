package kata
import "runtime"
type PingPong struct{ n int; c chan int }
func NewPingPong(n int) *PingPong { p := &PingPong{n, make(chan int, 1)}; p.c <- 0; return p }
func (p *PingPong) run(me int, f func()) {
	for i := 0; i < p.n; { t := <-p.c; if t == me { f(); t = 1 - me; i++ }; p.c <- t; runtime.Gosched() }
}
func (p *PingPong) Ping(f func()) { p.run(0, f) }
func (p *PingPong) Pong(f func()) { p.run(1, f) }
