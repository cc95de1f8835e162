package onsite.app.exercises.coding.completion;

import java.util.List;
import java.util.stream.Stream;
import onsite.exercise.Language;

/// The names that a solution to a coding problem can use without an import. They come from the toolchain, apart
/// from LeetCode's queues for JavaScript. `members.py` and `members.js` print their languages' names.
/// `ProvidedNamesTest` submits them to the judge.
final class ProvidedNames {
    /// Their owner in a language's table, which no type can be named.
    static final String OWNER = "(provided)";

    private static final String NODE = """
            Deque Heap MaxHeap MaxPriorityQueue MinHeap MinPriorityQueue PriorityQueue Queue parseInt
            """;

    private ProvidedNames() {}

    static List<LibraryMember> of(Language language) {
        Stream<String> names = switch (language) {
            case JAVA -> JavaLibrary.types().map(Class::getSimpleName);
            case GO, CPP -> Stream.empty(); // GoLibrary and CppLibrary list them
            case JAVASCRIPT, TYPESCRIPT -> words(NODE);
            case PYTHON, SQL -> Stream.empty();
        };
        return names.map(name -> new LibraryMember(OWNER, name, "", "")).toList();
    }

    private static Stream<String> words(String text) {
        return Stream.of(text.strip().split("\\s+"));
    }
}
