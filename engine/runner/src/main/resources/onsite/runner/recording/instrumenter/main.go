// Command instrumenter reads a Go file from standard input, and prints it with a call of the recorder before each
// statement. It only inserts text, so every line keeps its number. It prints nothing if the file doesn't parse.
package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io"
	"os"
	"sort"
	"strings"
)

type insertion struct {
	offset int
	text   string
}

type instrumenter struct {
	file       *token.File
	insertions []insertion
}

// scope lists the variables that a statement can see, oldest first.
type scope []string

func (s scope) without(name string) (rest scope) {
	for _, each := range s {
		if each != name {
			rest = append(rest, each)
		}
	}
	return rest
}

func (s scope) with(names ...ast.Expr) scope {
	for _, each := range names {
		if name, ok := each.(*ast.Ident); ok && name.Name != "_" {
			s = append(s.without(name.Name), name.Name)
		}
	}
	return s
}

// after adds what a statement declares. A constant or a type may hide a variable.
func (s scope) after(statement ast.Node) scope {
	switch node := statement.(type) {
	case *ast.AssignStmt:
		if node.Tok == token.DEFINE {
			return s.with(node.Lhs...)
		}
	case *ast.DeclStmt:
		return s.after(node.Decl)
	case *ast.LabeledStmt:
		return s.after(node.Stmt)
	case *ast.GenDecl:
		for _, spec := range node.Specs {
			switch declared := spec.(type) {
			case *ast.TypeSpec:
				s = s.without(declared.Name.Name)
			case *ast.ValueSpec:
				for _, name := range declared.Names {
					if s = s.without(name.Name); node.Tok == token.VAR {
						s = s.with(name)
					}
				}
			}
		}
	}
	return s
}

func (in *instrumenter) insert(at token.Pos, text string) {
	in.insertions = append(in.insertions, insertion{in.file.Offset(at), text})
}

func (in *instrumenter) report(line token.Pos, variables scope) string {
	call := fmt.Sprintf("onsiteFrame.at(%d", in.file.Line(line))
	for _, name := range variables {
		call += fmt.Sprintf(", %q, &%s", name, name)
	}
	return call + ")"
}

// function names the results, so that the deferred call can read them.
func (in *instrumenter) function(name string, receiver *ast.FieldList, kind *ast.FuncType, body *ast.BlockStmt, s scope) {
	for _, fields := range []*ast.FieldList{receiver, kind.Params, kind.Results} {
		for i := 0; fields != nil && i < len(fields.List); i++ {
			for _, each := range fields.List[i].Names {
				s = s.with(each)
			}
		}
	}
	var results []string
	for i := 0; kind.Results != nil && i < len(kind.Results.List); i++ {
		result := kind.Results.List[i]
		for _, each := range (scope{}).with(identifiers(result.Names)...) {
			results = append(results, "&"+each)
		}
		if len(result.Names) == 0 {
			results = append(results, fmt.Sprint("&onsiteResult", i))
			if kind.Results.Opening.IsValid() {
				in.insert(result.Pos(), fmt.Sprint("onsiteResult", i, " "))
			} else {
				in.insert(result.Pos(), "(onsiteResult0 ")
				in.insert(result.End(), ")")
			}
		}
	}
	enter := "onsiteFrame := onsiteEnter(%q); defer onsiteFrame.leave(%s);"
	in.insert(body.Lbrace+1, fmt.Sprintf(enter, name, strings.Join(results, ", ")))
	in.block(name, body.List, s)
}

func identifiers(names []*ast.Ident) (all []ast.Expr) {
	for _, name := range names {
		all = append(all, name)
	}
	return all
}

func (in *instrumenter) block(name string, statements []ast.Stmt, s scope) {
	for _, statement := range statements {
		in.insert(statement.Pos(), in.report(statement.Pos(), s)+";")
		in.visit(name, statement, s)
		s = s.after(statement)
	}
}

// visit finds the blocks and function literals inside a node.
func (in *instrumenter) visit(name string, root ast.Node, s scope) {
	ast.Inspect(root, func(node ast.Node) bool {
		switch it := node.(type) {
		case *ast.FuncLit:
			in.function("func in "+strings.TrimPrefix(name, "func in "), nil, it.Type, it.Body, s)
		case *ast.BlockStmt:
			in.block(name, it.List, s)
		case *ast.IfStmt:
			inner := s.after(it.Init)
			if other, ok := it.Else.(*ast.IfStmt); ok {
				in.insert(other.Cond.Pos(), in.report(other.Pos(), inner.after(other.Init))+" && (")
				in.insert(other.Cond.End(), ")")
			}
			in.visitAll(name, s, it.Init)
			in.visitAll(name, inner, it.Cond, it.Body, it.Else)
		case *ast.ForStmt:
			in.loop(name, it, it.Body, s.after(it.Init))
		case *ast.RangeStmt:
			if it.Tok == token.DEFINE {
				in.loop(name, it, it.Body, s.with(it.Key, it.Value))
			} else {
				in.loop(name, it, it.Body, s)
			}
		case *ast.SwitchStmt:
			in.clauses(name, it.Body, s.after(it.Init))
		case *ast.TypeSwitchStmt:
			in.clauses(name, it.Body, s.after(it.Init).after(it.Assign))
		case *ast.SelectStmt:
			in.clauses(name, it.Body, s)
		default:
			return true
		}
		return false
	})
}

func (in *instrumenter) visitAll(name string, s scope, nodes ...ast.Node) {
	for _, node := range nodes {
		if node != nil {
			in.visit(name, node, s)
		}
	}
}

// loop also reports each iteration, so that even an empty loop reaches a bound.
func (in *instrumenter) loop(name string, loop ast.Node, body *ast.BlockStmt, s scope) {
	in.insert(body.Lbrace+1, in.report(loop.Pos(), s)+";")
	in.block(name, body.List, s)
}

func (in *instrumenter) clauses(name string, body *ast.BlockStmt, s scope) {
	for _, each := range body.List {
		switch clause := each.(type) {
		case *ast.CaseClause:
			in.block(name, clause.Body, s)
		case *ast.CommClause:
			in.block(name, clause.Body, s.after(clause.Comm))
		}
	}
}

// mentioned keeps the package's variables that a function names.
func mentioned(globals scope, function ast.Node) (s scope) {
	ast.Inspect(function, func(node ast.Node) bool {
		if name, ok := node.(*ast.Ident); ok && len(globals.without(name.Name)) < len(globals) {
			s = s.with(name)
		}
		return true
	})
	return s
}

func main() {
	source, _ := io.ReadAll(os.Stdin)
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "", source, parser.SkipObjectResolution)
	if err != nil {
		return
	}
	in := &instrumenter{file: files.File(file.Pos())}
	var globals scope
	for _, declaration := range file.Decls {
		globals = globals.after(declaration)
	}
	for _, declaration := range file.Decls {
		if it, ok := declaration.(*ast.FuncDecl); ok && it.Body != nil {
			in.function(it.Name.Name, it.Recv, it.Type, it.Body, mentioned(globals, it.Body))
		}
	}
	sort.SliceStable(in.insertions, func(i, j int) bool { return in.insertions[i].offset < in.insertions[j].offset })
	done := 0
	for _, each := range in.insertions {
		fmt.Print(string(source[done:each.offset]), each.text)
		done = each.offset
	}
	fmt.Print(string(source[done:]))
}
