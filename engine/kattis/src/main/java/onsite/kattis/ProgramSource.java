package onsite.kattis;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import onsite.exercise.Language;

/// A program of a package: one file, or a folder of files.
///
/// @param name of the file or the folder
/// @param files texts by file name
record ProgramSource(String name, SourceLanguage language, SortedMap<String, String> files) {
    private static final Pattern CPP = Pattern.compile(".+\\.(cc|cpp|cxx|c\\+\\+|C)");
    private static final Map<String, String> OTHERS = Map.ofEntries(
            Map.entry("kt", "Kotlin"),
            Map.entry("rs", "Rust"),
            Map.entry("cs", "C#"),
            Map.entry("js", "JavaScript"),
            Map.entry("ts", "TypeScript"),
            Map.entry("hs", "Haskell"),
            Map.entry("rb", "Ruby"),
            Map.entry("php", "PHP"),
            Map.entry("ml", "OCaml"),
            Map.entry("pas", "Pascal"),
            Map.entry("scala", "Scala"),
            Map.entry("sh", "Bash"),
            Map.entry("lua", "Lua"),
            Map.entry("pl", "Prolog or Perl"),
            Map.entry("d", "D"),
            Map.entry("py2", "Python 2"),
            Map.entry("ctd", "Checktestdata"),
            Map.entry("viva", "VIVA"));

    ProgramSource {
        files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
    }

    /// The name without its extension, by which the package refers to the program.
    String baseName() {
        return baseName(name);
    }

    static String baseName(String name) {
        int dot = name.lastIndexOf('.');
        return dot < 0 ? name : name.substring(0, dot);
    }

    /// The programming language of a program.
    sealed interface SourceLanguage {
        record Known(Language language) implements SourceLanguage {}

        record C() implements SourceLanguage {}

        /// C++, or a mix of C and C++.
        record Cpp() implements SourceLanguage {}

        /// @param name the display name
        record Other(String name) implements SourceLanguage {}

        /// The display name.
        default String label() {
            return switch (this) {
                case Known(Language known) -> known.label();
                case C c -> "C";
                case Cpp cpp -> "C++";
                case Other(String other) -> other;
            };
        }
    }

    /// @throws UnusablePackageException for a subfolder, an oversized file, or a symlink that points outside the
    ///     package
    static ProgramSource read(PackageFolder tree, PackageFolder.Entry entry) throws UnusablePackageException {
        var files = new TreeMap<String, String>();
        if (!entry.folder()) {
            files.put(entry.name(), tree.text(entry.path()));
        } else {
            for (PackageFolder.Entry each : tree.entries(entry.path())) {
                if (each.folder()) {
                    throw new UnusablePackageException(each.path()
                            + " is a folder inside a program, which is not supported: put its"
                            + " files beside the others");
                }
                files.put(each.name(), tree.text(each.path()));
            }
        }
        return new ProgramSource(entry.name(), spoken(files), files);
    }

    /// Returns a copy with the constants substituted.
    ProgramSource with(PackageConstants constants) throws UnusablePackageException {
        return new ProgramSource(name, language, constants.in(files));
    }

    private static SourceLanguage spoken(Map<String, String> files) {
        if (files.containsKey("build") || files.containsKey("run")) {
            return new SourceLanguage.Other("build and run scripts");
        }
        var found = new LinkedHashSet<SourceLanguage>();
        files.keySet().forEach(name -> ofName(name).ifPresent(found::add));
        if (found.equals(Set.of(new SourceLanguage.C(), new SourceLanguage.Cpp()))) {
            return new SourceLanguage.Cpp();
        }
        if (found.size() > 1) {
            return new SourceLanguage.Other("several languages at once");
        }
        return found.stream()
                .findFirst()
                .orElseGet(() -> new SourceLanguage.Other("no language that its file names tell"));
    }

    /// Detects the language from a file's extension.
    static Optional<SourceLanguage> ofName(String name) {
        String ending = name.substring(name.lastIndexOf('.') + 1);
        if (name.endsWith(".py3")) {
            return Optional.of(new SourceLanguage.Known(Language.PYTHON));
        }
        Optional<Language> language = Language.ofFileName(name).filter(Language::isCore);
        if (language.isPresent()) {
            return language.map(SourceLanguage.Known::new);
        }
        if (name.endsWith(".c")) {
            return Optional.of(new SourceLanguage.C());
        }
        if (CPP.matcher(name).matches()) {
            return Optional.of(new SourceLanguage.Cpp());
        }
        return Optional.ofNullable(OTHERS.get(ending)).map(SourceLanguage.Other::new);
    }

    String label() {
        return language.label();
    }

    /// All programs of a folder, each a file or a folder in it.
    static List<ProgramSource> all(PackageFolder tree, String folder) throws UnusablePackageException {
        var programs = new java.util.ArrayList<ProgramSource>();
        for (PackageFolder.Entry entry : tree.entries(folder)) {
            if (entry.folder()
                    || !entry.name().toLowerCase(java.util.Locale.ROOT).startsWith("readme")) {
                programs.add(read(tree, entry));
            }
        }
        return programs;
    }
}
