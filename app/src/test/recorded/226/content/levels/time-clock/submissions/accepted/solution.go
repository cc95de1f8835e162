package solution

import (
	"fmt"
	"sort"
)

const (
	startingRate = 10
	week         = 168
)

type employee struct {
	shifts      map[int]int // the end of each finished shift, by its start
	rates       map[int]int // by start
	clockedIn   int         // 0 while off duty
	weeklyHours int
}

// hours returns the hours of finished shifts, in order.
func (e *employee) hours() []int {
	var hours []int
	for start, end := range e.shifts {
		for hour := start; hour < end; hour++ {
			hours = append(hours, hour)
		}
	}
	sort.Ints(hours)
	return hours
}

func (e *employee) hoursIn(start, end int) int {
	hours := e.hours()
	return sort.SearchInts(hours, end) - sort.SearchInts(hours, start)
}

func (e *employee) rateAt(hour int) int {
	latest := 0
	for start := range e.rates {
		if latest < start && start <= hour {
			latest = start
		}
	}
	return e.rates[latest]
}

type TimeClock struct {
	workers map[string]*employee
}

func NewTimeClock() *TimeClock {
	return &TimeClock{workers: map[string]*employee{}}
}

func (c *TimeClock) ClockIn(time int, worker string) bool {
	e := c.named(worker)
	if e.clockedIn != 0 {
		return false
	}
	e.clockedIn = time
	return true
}

func (c *TimeClock) ClockOut(time int, worker string) int {
	e := c.named(worker)
	start := e.clockedIn
	if start == 0 {
		return -1
	}
	e.clockedIn = 0
	e.shifts[start] = time
	return time - start
}

func (c *TimeClock) HoursWorked(time int, worker string) int {
	return len(c.named(worker).hours())
}

func (c *TimeClock) LongestHours(time int, start int, end int, limit int) []string {
	hours := map[string]int{}
	var names []string
	for name, e := range c.workers {
		hours[name] = e.hoursIn(start, end)
		if hours[name] > 0 {
			names = append(names, name)
		}
	}
	sort.Strings(names)
	sort.SliceStable(names, func(i, j int) bool { return hours[names[i]] > hours[names[j]] })
	longest := []string{}
	for i := 0; i < len(names) && i < limit; i++ {
		longest = append(longest, fmt.Sprintf("%s:%d", names[i], hours[names[i]]))
	}
	return longest
}

func (c *TimeClock) SetRate(time int, worker string, rate int, start int) {
	c.named(worker).rates[start] = rate
}

func (c *TimeClock) PayFor(time int, worker string, start int, end int) int {
	e := c.named(worker)
	hoursByWeek := map[int]int{}
	pay := 0
	for _, hour := range e.hours() {
		hoursByWeek[hour/week]++
		if start <= hour && hour < end {
			rate := e.rateAt(hour)
			if hoursByWeek[hour/week] > e.weeklyHours {
				rate *= 2
			}
			pay += rate
		}
	}
	return pay
}

func (c *TimeClock) SetWeeklyHours(time int, worker string, hours int) {
	c.named(worker).weeklyHours = hours
}

func (c *TimeClock) CorrectShift(time int, worker string, oldStart int, start int, end int) bool {
	e := c.named(worker)
	oldEnd, found := e.shifts[oldStart]
	if !found {
		return false
	}
	delete(e.shifts, oldStart)
	reachesOpenShift := e.clockedIn != 0 && end > e.clockedIn
	if reachesOpenShift || e.hoursIn(start, end) > 0 {
		e.shifts[oldStart] = oldEnd
		return false
	}
	e.shifts[start] = end
	return true
}

func (c *TimeClock) named(worker string) *employee {
	if c.workers[worker] == nil {
		c.workers[worker] = &employee{
			shifts:      map[int]int{},
			rates:       map[int]int{0: startingRate},
			weeklyHours: week,
		}
	}
	return c.workers[worker]
}
