package onsite.runner.java;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.exercise.Language;
import onsite.exercise.Signature;
import onsite.exercise.Submission;
import onsite.exercise.Type;
import onsite.harness.SourceBlanker;
import onsite.runner.language.Compilation;
import onsite.runner.language.Installation;
import onsite.runner.language.LanguageHost;
import onsite.runner.language.PrestartedProcessPool;
import onsite.runner.language.Program;
import onsite.runner.language.SignatureTypeCollector;
import onsite.runner.language.StdioLanguage;
import onsite.runner.language.Toolchain;

/// Java: compiled by a warm javac, and run in a prestarted JVM.
final class JavaSupport implements Installation {
    private static final Pattern PACKAGE = Pattern.compile("\\bpackage\\s++[^;{}]{1,1000}+;");
    private static final Pattern FEATURE = Pattern.compile("JAVA_VERSION=\"(\\d+)");

    private final LanguageHost host;
    private final JavaToolchain jdk;
    private final JavacProcessPool compiler;
    private final PrestartedProcessPool optimizing;
    private final PrestartedProcessPool plain;
    private final int warm;

    JavaSupport(LanguageHost host) {
        this.host = host;
        this.jdk = host.jdk();
        this.compiler = host.javac();
        this.warm = host.warm();
        this.optimizing =
                new PrestartedProcessPool("Java", Math.min(1, warm), limits -> jdk.startRunWorker(limits, true));
        this.plain = new PrestartedProcessPool("Java", warm, limits -> jdk.startRunWorker(limits, false));
    }

    @Override
    public Language language() {
        return Language.JAVA;
    }

    @Override
    public String name() {
        return "JDK " + Runtime.version() + " at " + jdk.home();
    }

    /// Asks the disk, because the JDK there may have been replaced since this JVM started.
    @Override
    public String release() {
        try {
            Matcher feature = FEATURE.matcher(Files.readString(jdk.home().resolve("release")));
            return "JDK "
                    + (feature.find() ? feature.group(1) : Runtime.version().feature());
        } catch (IOException _) {
            return "JDK " + Runtime.version().feature();
        }
    }

    @Override
    public List<Path> files() throws IOException {
        return jdk.files();
    }

    @Override
    public StdioLanguage stdio(boolean networked) {
        return new StdioJava(jdk, compiler, host.builds());
    }

    @Override
    public Toolchain toolchain() {
        return Toolchain.found(Language.JAVA, Runtime.version().toString(), jdk.home());
    }

    @Override
    public Compilation<Program> compile(Submission submission, Signature signature)
            throws IOException, InterruptedException {
        var files = new TreeMap<>(submission.files());
        files.replaceAll((_, source) -> JavaPackageLine.withoutUnusable(source));
        List<String> bare = files.values().stream().map(SourceBlanker::java).toList();
        String packageLine = packageLine(bare);
        for (Type.Linked node : Type.Linked.values()) {
            boolean isAsked = SignatureTypeCollector.linked(signature).contains(node);
            boolean isMentioned = mentions(bare, node.toString());
            String name = isAsked && !isMentioned && mentions(bare, node.knownAs()) ? node.knownAs() : node.toString();
            if ((isAsked || isMentioned) && bare.stream().noneMatch(code -> declares(code, name))) {
                files.put(name + ".java", JavaStarterCode.node(node, name, packageLine));
            }
        }
        return switch (compiler.compile(JavacProcessPool.Mode.SOLUTION, files)) {
            case JavacProcessPool.Rejected(var messages) -> new Compilation.Rejected<>(messages);
            case JavacProcessPool.Compiled(Map<String, byte[]> classes) ->
                new Compilation.Done<>(new JavaProgram(classes, signature, optimizing, plain));
        };
    }

    @Override
    public Compilation<Program> compileForRecording(Submission submission, Signature signature)
            throws IOException, InterruptedException {
        Compilation<Program> compilation = compile(submission, signature);
        try {
            return compilation instanceof Compilation.Done(JavaProgram program)
                    ? new Compilation.Done<>(
                            program.instrumented(submission.files().keySet()))
                    : compilation;
        } catch (IllegalArgumentException _) {
            return Compilation.Rejected.because(submission.files().firstKey(), "a method is too long to be recorded");
        }
    }

    private static boolean mentions(List<String> bare, String name) {
        Pattern word = Pattern.compile("\\b" + name + "\\b");
        return bare.stream().anyMatch(code -> word.matcher(code).find());
    }

    private static String packageLine(List<String> bare) {
        for (String code : bare) {
            Matcher matcher = PACKAGE.matcher(code);
            if (matcher.find()) {
                return matcher.group().replaceAll("\\s+", " ") + "\n";
            }
        }
        return "";
    }

    /// Whether a file declares a top-level type with this name. A nested one doesn't conflict with the judge's own.
    private static boolean declares(String bare, String name) {
        Matcher declared = Pattern.compile("[{}]|\\b(?:class|record|interface|enum)\\s++" + name + "\\b")
                .matcher(bare);
        int depth = 0;
        while (declared.find()) {
            switch (declared.group()) {
                case "{" -> depth++;
                case "}" -> depth--;
                default -> {
                    if (depth == 0) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    @Override
    public void warmUp() throws IOException, InterruptedException {
        plain.warmUp();
        if (warm > 0) {
            optimizing.warmUp();
        }
    }

    @Override
    public void close() {
        plain.close();
        optimizing.close();
    }
}
