package onsite.objectdesign.review;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.objectdesign.review.OutlineNode.Kind;

/// A candidate's types with their fields and functions, in any language.
record Outline(List<Type> types) {
    /// The methods that change a collection of the standard libraries.
    static final Set<String> MUTATORS = Set.of(
            "add",
            "addAll",
            "addFirst",
            "addLast",
            "append",
            "appendleft",
            "clear",
            "compute",
            "computeIfAbsent",
            "discard",
            "extend",
            "insert",
            "merge",
            "offer",
            "poll",
            "pop",
            "popleft",
            "push",
            "put",
            "putIfAbsent",
            "remove",
            "removeFirst",
            "removeIf",
            "removeLast",
            "set",
            "setdefault",
            "update");

    private static final Pattern DEMO = Pattern.compile("[Dd]emo\\.\\w+$");

    /// @param name empty for the functions that belong to no type
    record Type(String name, List<Member> fields, List<Member> functions) {
        /// The functions other than constructors.
        List<Member> methods() {
            return functions.stream().filter(each -> !each.isConstructor()).toList();
        }
    }

    /// A field or a function.
    record Member(String file, OutlineNode node) {
        String name() {
            return node.text();
        }

        boolean isConstructor() {
            return name().equals("<init>");
        }

        /// Such as `park()`.
        String label() {
            return isConstructor() ? "the constructor" : name() + "()";
        }

        int statements() {
            return (int) node.statements().count();
        }

        /// The fields and methods of its own object that a function uses.
        Set<String> uses() {
            return node.all(Kind.OWN).map(OutlineNode::text).collect(Collectors.toSet());
        }

        /// The fields that a function assigns, or whose contents it changes.
        Set<String> changes() {
            return node.all()
                    .filter(each -> each.is(Kind.WRITE) || each.called(MUTATORS).isPresent())
                    .map(OutlineNode::root)
                    .filter(root -> root.is(Kind.OWN))
                    .map(OutlineNode::text)
                    .collect(Collectors.toSet());
        }

        /// The line that declares it.
        DesignFlaw.Lines declaration() {
            return new DesignFlaw.Lines(file, node.line(), node.line());
        }

        DesignFlaw.Lines lines(OutlineNode first, OutlineNode last) {
            return new DesignFlaw.Lines(file, first.line(), last.lastLine());
        }
    }

    /// Leaves out `main` and files such as `ParkingLotDemo.java`, which only demonstrate a design.
    static Outline of(List<OutlineNode> files) {
        Map<String, Type> types = new LinkedHashMap<>();
        for (OutlineNode file : files) {
            for (OutlineNode part : file.children()) {
                Type type = types.computeIfAbsent(
                        scope(file.text(), part) + " " + part.text(),
                        _ -> new Type(part.text(), new ArrayList<>(), new ArrayList<>()));
                part.children().forEach(member -> add(type, new Member(file.text(), member)));
            }
        }
        return new Outline(List.copyOf(types.values()));
    }

    /// A Go type can have methods in every file of its package.
    private static String scope(String file, OutlineNode type) {
        return file.endsWith(".go") ? file.replaceFirst("[^.]*\\.go$", "") : file + ":" + type.line();
    }

    private static void add(Type type, Member member) {
        if (member.node.is(Kind.FIELD)) {
            if (type.fields.stream().noneMatch(field -> field.name().equals(member.name()))) {
                type.fields.add(member);
            }
        } else if (!member.name().equals("main") && !DEMO.matcher(member.file).find()) {
            type.functions.add(member);
        }
    }

    Stream<Member> functions() {
        return types.stream().flatMap(type -> type.functions.stream());
    }
}
