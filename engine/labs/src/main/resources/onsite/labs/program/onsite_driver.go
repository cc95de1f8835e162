// Runs a candidate's servers: reads one call per line, and prints what the server did.
// LabProcess.java describes the lines. It shares a package with the candidate's code, so its own names
// begin with "onsite".
package main

import (
	onsiteBufio "bufio"
	onsiteJSON "encoding/json"
	onsiteFmt "fmt"
	onsiteLog "log"
	onsiteOS "os"
	onsiteReflect "reflect"
	onsiteRuntime "runtime"
	onsiteSort "sort"
	onsiteStrconv "strconv"
	onsiteStrings "strings"
	onsiteAtomic "sync/atomic"
	onsiteSyscall "syscall"
	onsiteTime "time"
)

// World is all that a server can see and do.
type World struct {
	Me     string
	Others []string
	Now    int // milliseconds on this server's clock
	Disk   Disk
	luck   uint64
}

// Random returns a number from 0 to bound - 1.
func (w *World) Random(bound int) int {
	if bound <= 0 {
		panic(onsiteMisuse("Random needs a positive bound"))
	}
	w.luck += 0x9E3779B97F4A7C15
	bits := (w.luck ^ w.luck>>30) * 0xBF58476D1CE4E5B9
	bits = (bits ^ bits>>27) * 0x94D049BB133111EB
	return int((bits ^ bits>>31) >> 1 % uint64(bound))
}

// Send calls a method of another server, maybe. Its first argument is the sender.
func (w *World) Send(to, method string, arguments ...any) {
	onsiteAct("send", to, method, onsiteList(arguments))
}

// After calls one of your own methods later, unless you crash before.
func (w *World) After(milliseconds int, method string, arguments ...any) {
	onsiteAct("after", onsiteStrconv.Itoa(milliseconds), method, onsiteList(arguments))
}

// Reply responds to a client, with a value if it asked for one.
func (w *World) Reply(client string, value ...any) {
	if len(value) == 0 {
		value = []any{nil}
	}
	onsiteAct("reply", client, "", onsiteText(value[0]))
}

// Refuse promises that the request had no effect, and never will.
func (w *World) Refuse(client, reason string) { onsiteAct("refuse", client, "", onsiteText(reason)) }

// Log shows something in the story. Some labs also check it.
func (w *World) Log(event string, details ...any) { onsiteAct("log", event, "", onsiteList(details)) }

// Disk has files of text. What isn't synced may be lost in a crash.
type Disk struct{ files map[string]string }

// Read returns everything in the file, or "" if there is none.
func (d Disk) Read(file string) string { return d.ReadAt(file, 0, d.Size(file)) }

// ReadAt returns part of the file, or less if it ends before.
func (d Disk) ReadAt(file string, offset, length int) string {
	if offset < 0 || length < 0 {
		panic(onsiteMisuse(onsiteFmt.Sprintf("ReadAt needs an offset and a length of at least 0, not %d and %d", offset, length)))
	}
	if offset >= d.Size(file) {
		return ""
	}
	text := d.files[file][offset:]
	if len(text) > length {
		text = text[:length]
	}
	onsiteRead += len(text)
	return text
}

func (d Disk) Size(file string) int { return len(d.files[file]) }

// Files returns their names, sorted.
func (d Disk) Files() []string {
	names := []string{}
	for name := range d.files {
		names = append(names, name)
		onsiteRead += len(name)
	}
	onsiteSort.Strings(names)
	return names
}

func (d Disk) Append(file, text string) {
	onsiteGrow(len(text))
	onsiteAct("append", file, "", onsiteText(text))
	d.files[file] += text
}

// TryAppend appends all of the text, or nothing if it doesn't fit on the disk.
func (d Disk) TryAppend(file, text string) bool {
	if len(text) > onsiteRoom {
		onsiteAct("full", file, "", onsiteText(len(text)))
		return false
	}
	d.Append(file, text)
	return true
}

// WriteAt overwrites part of the file, which grows if it has to. A gap reads as spaces.
func (d Disk) WriteAt(file string, offset int, text string) {
	if offset < 0 || offset > 2<<20 {
		panic(onsiteMisuse(onsiteFmt.Sprintf("WriteAt needs an offset from 0 to 2 MiB, not %d", offset)))
	}
	old, end := d.files[file], offset+len(text)
	if end > len(old) {
		onsiteGrow(end - len(old))
		old += onsiteStrings.Repeat(" ", end-len(old))
	}
	onsiteAct("write", file, onsiteStrconv.Itoa(offset), onsiteText(text))
	d.files[file] = old[:offset] + text + old[end:]
}

func onsiteGrow(bytes int) {
	if bytes > onsiteRoom {
		panic(onsiteMisuse("the disk is full. Use TryAppend to find that out and go on"))
	}
	onsiteRoom -= bytes
}

// Sync lets what you do next happen once everything is really on the disk.
func (d Disk) Sync() { onsiteAct("sync", "", "", "null") }

func (d Disk) Rename(file, to string) {
	text, exists := d.files[file]
	if !exists {
		panic(onsiteMisuse("there's no file " + file + " to rename"))
	}
	onsiteAct("rename", file, "", onsiteText(to))
	delete(d.files, file)
	onsiteGrow(-d.Size(to))
	d.files[to] = text
}

func (d Disk) Delete(file string) {
	onsiteAct("delete", file, "", "null")
	onsiteGrow(-d.Size(file))
	delete(d.files, file)
}

// onsiteMisuse is a sentence for the candidate.
type onsiteMisuse string

type onsiteServer struct {
	object onsiteReflect.Value
	world  *World
}

var (
	onsiteOut      = onsiteOS.Stdout
	onsiteAnswers  []byte             // what the calls of this batch have done
	onsiteBegin    int                // where the running call begins in it
	onsiteActions  int                // of the running call
	onsiteRead     int                // bytes, by the running call
	onsiteRoom     int                // how many more bytes fit on its disk
	onsiteRunning  onsiteAtomic.Int64 // odd while a call runs
	onsiteSendable = map[onsiteReflect.Type]bool{}
	onsiteMethods  = map[string]int{}
	onsitePrinted  *onsiteOS.File
)

func onsiteAct(kind, target, method, value string) {
	if onsiteStrings.ContainsAny(target, "\t\r\n") || onsiteStrings.ContainsAny(method, "\t\r\n") {
		panic(onsiteMisuse("a name can't contain tabs or line breaks"))
	}
	if onsiteActions++; onsiteActions > 10_000 || len(onsiteAnswers)-onsiteBegin+len(value) > 1<<20 {
		onsiteAnswers = onsiteAnswers[:onsiteBegin]
		panic(onsiteMisuse("one call sends or writes more than 10,000 times, or more than 1 MiB"))
	}
	onsiteLine(kind, target, method, value)
}

func onsiteLine(fields ...string) {
	for _, field := range fields {
		onsiteAnswers = append(append(onsiteAnswers, field...), '\t')
	}
	onsiteAnswers[len(onsiteAnswers)-1] = '\n'
}

func onsiteList(values []any) string {
	texts := make([]string, len(values))
	for i, value := range values {
		texts[i] = onsiteText(value)
	}
	return "[" + onsiteStrings.Join(texts, ",") + "]"
}

func onsiteText(value any) string {
	if number, is := value.(int); is {
		return onsiteStrconv.Itoa(number)
	}
	if value != nil {
		onsiteCheckFields(onsiteReflect.TypeOf(value))
		// An empty slice or map is the same in every language.
		if it := onsiteReflect.ValueOf(value); it.Kind() == onsiteReflect.Slice && it.IsNil() {
			return "[]"
		} else if it.Kind() == onsiteReflect.Map && it.IsNil() {
			return "{}"
		}
	}
	text, err := onsiteJSON.Marshal(value)
	if err != nil {
		panic(onsiteMisuse("this can't be sent: " + err.Error()))
	}
	return string(text)
}

// onsiteCheckFields refuses fields that package json would leave out without a word.
func onsiteCheckFields(kind onsiteReflect.Type) {
	if onsiteSendable[kind] {
		return
	}
	onsiteSendable[kind] = true
	defer func() {
		if mistake := recover(); mistake != nil {
			delete(onsiteSendable, kind)
			panic(mistake)
		}
	}()
	switch kind.Kind() {
	case onsiteReflect.Slice, onsiteReflect.Array, onsiteReflect.Map, onsiteReflect.Pointer:
		onsiteCheckFields(kind.Elem())
	case onsiteReflect.Struct:
		for i := 0; i < kind.NumField() && kind.PkgPath() == "main"; i++ {
			if field := kind.Field(i); field.IsExported() || field.Anonymous {
				onsiteCheckFields(field.Type)
			} else {
				panic(onsiteMisuse(kind.Name() + "." + field.Name + " can't be sent. Start its name with a capital letter"))
			}
		}
	}
}

// onsiteRun takes the constructor, the candidate's file, and pointers to its global variables.
func onsiteRun[T any](create func(*World) *T, file string, globals map[string]any) {
	onsitePrinted, _ = onsiteOS.CreateTemp("", "printed")
	if onsitePrinted != nil {
		onsiteOS.Stdout, onsiteOS.Stderr = onsitePrinted, onsitePrinted
		onsiteLog.SetOutput(onsitePrinted)
		onsiteLog.SetFlags(0)
	}
	before := map[string]string{}
	for name, pointer := range globals {
		before[name] = onsiteShown(onsiteReflect.ValueOf(pointer))
	}
	go onsiteWatch(file)
	onsiteOut.WriteString("\nready\n") // a global variable may have begun a line
	servers := map[string]onsiteServer{}
	in := onsiteBufio.NewReaderSize(onsiteOS.Stdin, 1<<16)
	for {
		line, err := in.ReadString('\n')
		if err != nil {
			return
		}
		if line != "\n" {
			onsiteRunning.Add(1)
			onsiteCall(onsiteStrings.Split(line, "\t"), servers, create, file)
			onsiteRunning.Add(1)
			onsiteAnswers = append(onsiteAnswers, '\n')
			onsiteBegin, onsiteActions = len(onsiteAnswers), 0
			continue
		}
		for name, pointer := range globals {
			if before[name] != onsiteShown(onsiteReflect.ValueOf(pointer)) {
				onsiteAnswers = []byte("shared\t" + name + "\n")
			}
		}
		onsiteOut.Write(onsiteAnswers)
		onsiteAnswers, onsiteBegin = onsiteAnswers[:0], 0
		onsiteTakePrinted()
	}
}

// onsiteTakePrinted returns the beginning of what was printed, and forgets all of it.
func onsiteTakePrinted() string {
	if length, _ := onsitePrinted.Seek(0, 1); length == 0 {
		return ""
	}
	text := make([]byte, 300)
	length, _ := onsitePrinted.ReadAt(text, 0)
	onsitePrinted.Truncate(0)
	onsitePrinted.Seek(0, 0)
	return string(text[:length])
}

func onsiteCall[T any](call []string, servers map[string]onsiteServer, create func(*World) *T, file string) {
	shown := call[0][0] == '!'
	call[0] = onsiteStrings.TrimPrefix(call[0], "!")
	defer func() {
		mistake := recover()
		if shown {
			onsiteLine("print", "", "", onsiteText(onsiteTakePrinted()))
		}
		if sentence, is := mistake.(onsiteMisuse); is {
			onsiteLine("fail", onsiteLineIn(file, false), "", onsiteText(string(sentence)+"."))
		} else if mistake != nil {
			onsiteLine("fail", onsiteLineIn(file, false), "", onsiteText(onsiteFmt.Sprintf("panic: %.200v", mistake)))
		}
	}()
	onsiteRead, onsiteRoom = 0, 1<<30
	if len(call) > 5 {
		onsiteRoom, _ = onsiteStrconv.Atoi(onsiteStrings.TrimSpace(call[5]))
	}
	var arguments []onsiteJSON.RawMessage
	onsiteJSON.Unmarshal([]byte(call[4]), &arguments)
	server := servers[call[0]]
	if call[3] == "(start)" {
		server.world = &World{}
		onsiteJSON.Unmarshal(arguments[0], &server.world.Me)
		onsiteJSON.Unmarshal(arguments[1], &server.world.Others)
		onsiteJSON.Unmarshal(arguments[2], &server.world.Disk.files)
	}
	server.world.Now, _ = onsiteStrconv.Atoi(call[1])
	server.world.luck, _ = onsiteStrconv.ParseUint(call[2], 10, 64)
	if call[3] == "(start)" {
		server.object = onsiteReflect.ValueOf(create(server.world))
		servers[call[0]] = server
	} else {
		onsiteInvoke(server.object, call[3], arguments)
	}
	if onsiteRead > 999_999_999 {
		onsiteRead = 999_999_999
	}
	if onsiteRead > 0 {
		onsiteLine("read", onsiteText(onsiteRead), "", "null")
	}
	if object := server.object.Elem(); shown && object.Kind() == onsiteReflect.Struct {
		for i := 0; i < object.NumField(); i++ {
			if onsiteIsState(object.Field(i)) {
				onsiteLine("knows", object.Type().Field(i).Name, "", onsiteShown(object.Field(i)))
			}
		}
	}
}

// onsiteInvoke finds NewID for newId or new_id, too.
func onsiteInvoke(object onsiteReflect.Value, name string, arguments []onsiteJSON.RawMessage) {
	index, known := onsiteMethods[name]
	for i := 0; !known && i < object.NumMethod(); i++ {
		own := onsiteStrings.ReplaceAll(object.Type().Method(i).Name, "_", "")
		if known = onsiteStrings.EqualFold(own, onsiteStrings.ReplaceAll(name, "_", "")); known {
			index, onsiteMethods[name] = i, i
		}
	}
	if !known {
		panic(onsiteMisuse("there's no method " + name + ". In Go, its name has to start with a capital letter"))
	}
	method := object.Method(index)
	misfit := func() {
		panic(onsiteMisuse(onsiteFmt.Sprintf("%s%s can't be called with %.80s", name, method.Type().String()[4:], onsiteText(arguments))))
	}
	if method.Type().NumIn() != len(arguments) {
		misfit()
	}
	values := make([]onsiteReflect.Value, len(arguments))
	for i := range arguments {
		value := onsiteReflect.New(method.Type().In(i))
		if onsiteJSON.Unmarshal(arguments[i], value.Interface()) != nil {
			misfit()
		}
		values[i] = value.Elem()
	}
	method.Call(values)
}

func onsiteIsState(value onsiteReflect.Value) bool {
	kind := value.Type()
	return kind != onsiteReflect.TypeOf(&World{}) && kind != onsiteReflect.TypeOf(Disk{}) && kind.Kind() != onsiteReflect.Func
}

// onsiteShown writes a value as JSON with its private fields, which package json can't see.
func onsiteShown(value onsiteReflect.Value) string { return onsiteWritten(value, 0) }

func onsiteWritten(value onsiteReflect.Value, depth int) string {
	var parts []string
	if depth > 7 {
		return `"…"`
	}
	switch value.Kind() {
	case onsiteReflect.Struct:
		for i := 0; i < value.NumField(); i++ {
			if onsiteIsState(value.Field(i)) {
				parts = append(parts, onsiteText(value.Type().Field(i).Name)+":"+onsiteWritten(value.Field(i), depth+1))
			}
		}
		return "{" + onsiteStrings.Join(parts, ",") + "}"
	case onsiteReflect.Map:
		for entry := value.MapRange(); entry.Next(); {
			parts = append(parts, onsiteText(onsiteFmt.Sprint(entry.Key()))+":"+onsiteWritten(entry.Value(), depth+1))
		}
		onsiteSort.Strings(parts)
		return "{" + onsiteStrings.Join(parts, ",") + "}"
	case onsiteReflect.Slice, onsiteReflect.Array:
		for i := 0; i < value.Len(); i++ {
			parts = append(parts, onsiteWritten(value.Index(i), depth+1))
		}
		return "[" + onsiteStrings.Join(parts, ",") + "]"
	case onsiteReflect.Pointer, onsiteReflect.Interface:
		if value.IsNil() {
			return "null"
		}
		return onsiteWritten(value.Elem(), depth+1)
	}
	if value.Kind() == onsiteReflect.Bool || value.CanInt() || value.CanUint() {
		if text := onsiteFmt.Sprint(value); onsiteJSON.Valid([]byte(text)) {
			return text
		}
	}
	return onsiteText(onsiteFmt.Sprint(value))
}

// onsiteLineIn returns the innermost line of the file that's running, or 0.
func onsiteLineIn(file string, inAnyGoroutine bool) string {
	stack := make([]byte, 1<<16)
	_, rest, found := onsiteStrings.Cut(string(stack[:onsiteRuntime.Stack(stack, inAnyGoroutine)]), "/"+file+":")
	if !found {
		return "0"
	}
	return onsiteStrings.Fields(rest)[0]
}

// onsiteWatch reports a call that has used a second of processor time, and ends the program.
func onsiteWatch(file string) {
	var seen, since int64
	for range onsiteTime.Tick(200 * onsiteTime.Millisecond) {
		var usage onsiteSyscall.Rusage
		onsiteSyscall.Getrusage(onsiteSyscall.RUSAGE_SELF, &usage)
		used := usage.Utime.Nano() + usage.Stime.Nano()
		if running := onsiteRunning.Load(); running != seen || running%2 == 0 {
			seen, since = running, used
		} else if used-since > 1e9 {
			onsiteOut.WriteString(string(onsiteAnswers[:onsiteBegin]) + "stuck\t" + onsiteLineIn(file, true) + "\n")
			onsiteOS.Exit(0)
		}
	}
}
