// Package examples runs your solution on examples.json, to which you can add your own. For a verdict, use onsite judge.
// In a terminal: go test
package examples

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"reflect"
	"sort"
	"strings"
)

type problem struct {
	Class, Function, Back, Answer, Note string
	Argument                            int
	Exact                               bool
	Examples                            []struct {
		Input    []any
		Expected any
	}
}

// Run takes the solution's functions, or its constructor, by the names in examples.json.
func Run(functions map[string]any) {
	data, err := os.ReadFile("examples/examples.json")
	check(err)
	var p problem
	decoder := json.NewDecoder(bytes.NewReader(data))
	decoder.UseNumber()
	check(decoder.Decode(&p))
	for i, example := range p.Examples {
		fmt.Printf("Example %d: %s\n", i+1, text(example.Input))
		expected, yours, mark := text(example.Expected), text(p.run(functions, example.Input)), ""
		if p.Exact && yours != expected {
			mark = "    (differs)"
		}
		fmt.Printf("  expected  %s\n  yours     %s%s\n", expected, yours, mark)
	}
	fmt.Println(p.Note)
}

func (p problem) run(functions map[string]any, input []any) any {
	if p.Answer == "Calls" {
		constructor := reflect.ValueOf(functions[p.Class])
		target := constructor.Call(arguments(constructor, input[0].([]any)))[0]
		results := make([]any, len(input)-1)
		for i, call := range input[1:] {
			name := call.([]any)[0].(string)
			name = strings.ToUpper(name[:1]) + name[1:]
			method := target.MethodByName(name)
			if !method.IsValid() {
				panic("The examples call " + name + ", as in the starter code.")
			}
			for _, result := range method.Call(arguments(method, call.([]any)[1:])) {
				results[i] = encode(result)
			}
		}
		return results
	}
	function := reflect.ValueOf(functions[p.Function])
	values := arguments(function, input)
	var given []reflect.Value
	if p.Argument >= 0 {
		given = reachable(values[p.Argument])
	}
	for i := range values {
		for _, node := range given {
			if p.Answer == "NodeOf" && val(node) == val(values[i]) {
				values[i] = node
			}
		}
	}
	results := function.Call(values)
	switch p.Answer {
	case "Argument":
		return encode(values[p.Argument])
	case "Prefix":
		count := int(results[0].Int())
		if count < 0 || count > values[p.Argument].Len() {
			return fmt.Sprint("a length of ", count)
		}
		return encode(values[p.Argument].Slice(0, count))
	case "RoundTrip":
		results = reflect.ValueOf(functions[p.Back]).Call(results)
	case "Copy":
		for _, node := range reachable(results[0]) {
			if index(given, node) >= 0 {
				return "nodes of the input, not a copy"
			}
		}
	}
	return encode(results[0])
}

func arguments(function reflect.Value, input []any) (values []reflect.Value) {
	for i, value := range input {
		values = append(values, decode(value, function.Type().In(i)))
	}
	return values
}

func decode(value any, wanted reflect.Type) reflect.Value {
	switch wanted.Kind() {
	case reflect.Pointer:
		return decodeNodes(value, wanted)
	case reflect.Slice:
		if characters, isText := value.(string); isText {
			return reflect.ValueOf(characters).Convert(wanted)
		}
		items := reflect.MakeSlice(wanted, 0, len(value.([]any)))
		for _, item := range value.([]any) {
			items = reflect.Append(items, decode(item, wanted.Elem()))
		}
		return items
	}
	scalar := reflect.New(wanted)
	check(json.Unmarshal([]byte(text(value)), scalar.Interface()))
	return scalar.Elem()
}

func decodeNodes(value any, pointer reflect.Type) reflect.Value {
	cyclic, _ := value.(map[string]any)
	if cyclic != nil {
		value = cyclic["values"]
	}
	items := value.([]any)
	nodes := make([]reflect.Value, len(items))
	for i := range items {
		nodes[i] = reflect.New(pointer.Elem())
	}
	at := func(position any) reflect.Value {
		if position == nil || number(position) >= len(nodes) || items[number(position)] == nil {
			return reflect.Zero(pointer)
		}
		return nodes[number(position)]
	}
	child := 1
	for i, node := range nodes {
		item := items[i]
		switch {
		case item == nil:
			continue
		case field(node, "Neighbors").IsValid():
			for _, position := range item.([]any) {
				field(node, "Neighbors").Set(reflect.Append(field(node, "Neighbors"), at(position)))
			}
			item = i
		case field(node, "Left").IsValid():
			field(node, "Left").Set(at(child))
			field(node, "Right").Set(at(child + 1))
			child += 2
		case field(node, "Random").IsValid():
			field(node, "Random").Set(at(item.([]any)[1]))
			item = item.([]any)[0]
			fallthrough
		case i+1 < len(nodes):
			field(node, "Next").Set(at(i + 1))
		default:
			field(node, "Next").Set(at(cyclic["cycle"]))
		}
		field(node, "Val").SetInt(int64(number(item)))
	}
	return at(0)
}

func encode(value reflect.Value) any {
	items := []any{}
	nodes := reachable(value)
	switch {
	case value.Kind() == reflect.Slice:
		for i := 0; i < value.Len(); i++ {
			items = append(items, encode(value.Index(i)))
		}
	case value.Kind() != reflect.Pointer:
		return value.Interface()
	case value.IsNil():
	case field(value, "Neighbors").IsValid():
		sort.SliceStable(nodes, func(a, b int) bool { return number(val(nodes[a])) < number(val(nodes[b])) })
		for _, node := range nodes {
			items = append(items, vals(links(node)))
		}
	case field(value, "Left").IsValid():
		items = append(items, val(value))
		for _, node := range nodes {
			items = append(items, vals(links(node))...)
		}
		for items[len(items)-1] == nil {
			items = items[:len(items)-1]
		}
	default:
		items = vals(nodes)
		for i, node := range nodes {
			if random := field(node, "Random"); random.IsValid() && random.IsNil() {
				items[i] = []any{items[i], nil}
			} else if random.IsValid() {
				items[i] = []any{items[i], index(nodes, random)}
			}
		}
		if after := field(nodes[len(nodes)-1], "Next"); !after.IsNil() {
			return map[string]any{"values": items, "cycle": index(nodes, after)}
		}
	}
	return items
}

// reachable lists each node once, in breadth-first order.
func reachable(first reflect.Value) (nodes []reflect.Value) {
	for waiting := []reflect.Value{first}; len(waiting) > 0; waiting = waiting[1:] {
		if node := waiting[0]; node.Kind() == reflect.Pointer && !node.IsNil() && index(nodes, node) < 0 {
			nodes = append(nodes, node.Elem().Addr()) // not the field, which the solution may change
			waiting = append(waiting, links(node)...)
		}
	}
	return nodes
}

func links(node reflect.Value) (found []reflect.Value) {
	for _, name := range []string{"Next", "Left", "Right"} {
		if link := field(node, name); link.IsValid() {
			found = append(found, link)
		}
	}
	for i, neighbors := 0, field(node, "Neighbors"); neighbors.IsValid() && i < neighbors.Len(); i++ {
		found = append(found, neighbors.Index(i))
	}
	return found
}

func index(nodes []reflect.Value, node reflect.Value) int {
	for i := range nodes {
		if nodes[i].Pointer() == node.Pointer() {
			return i
		}
	}
	return -1
}

func field(node reflect.Value, name string) reflect.Value {
	return node.Elem().FieldByName(name)
}

func val(node reflect.Value) any {
	if node.IsNil() {
		return nil
	}
	return field(node, "Val").Interface()
}

func vals(nodes []reflect.Value) []any {
	values := []any{}
	for _, node := range nodes {
		values = append(values, val(node))
	}
	return values
}

func number(value any) int {
	return int(decode(value, reflect.TypeOf(0)).Int())
}

func text(value any) string {
	var out strings.Builder
	encoder := json.NewEncoder(&out)
	encoder.SetEscapeHTML(false)
	if encoder.Encode(value) != nil { // such as NaN
		return fmt.Sprint(value)
	}
	return strings.TrimSpace(out.String())
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
