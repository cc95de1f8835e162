import java.io.*;
import java.lang.management.ManagementFactory;
import java.lang.reflect.*;
import java.nio.charset.StandardCharsets;
import java.util.*;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// Runs a candidate's servers: reads one call per line, and prints what the server did.
/// `LabProcess.java` describes the lines.
final class OnsiteDriver {
    /// Its message is a sentence for the candidate.
    static final class Misuse extends RuntimeException {
        Misuse(String sentence) {
            super(sentence);
        }
    }

    private record Running(Object server, World world) {}

    /// Takes the place of standard output. Replays show what a call printed.
    private static final class Printing extends OutputStream {
        final ByteArrayOutputStream kept = new ByteArrayOutputStream();
        int bytes;

        @Override
        public void write(int b) {
            if (++bytes > BYTES_MAX) {
                bytes = 0;
                throw new Misuse("one call prints more than 1 MiB");
            }
            if (kept.size() < 300) {
                kept.write(b);
            }
        }
    }

    private static final int ACTIONS_MAX = 10_000;
    private static final int BYTES_MAX = 1 << 20;
    private static final OutputStream OUT = new FileOutputStream(FileDescriptor.out);
    private static final Printing PRINTING = new Printing();
    private static final Map<String, Running> SERVERS = new HashMap<>();
    private static final Map<String, List<Method>> METHODS = new HashMap<>();

    /// What the calls of this batch have done. The running one starts at `begin`.
    private static final StringBuilder ANSWERS = new StringBuilder();

    private static int begin;
    private static int actions;

    /// How many bytes the running call has read, and how many more fit on its disk.
    static long read;

    static long room;

    /// Odd while a call runs.
    private static volatile long running;

    private static String file;
    private static Constructor<?> constructor;

    static void act(String kind, String target, String method, String value) {
        if (!isName(target) || !isName(method)) {
            throw new Misuse(kind + " needs a name, not " + OnsiteJson.text(isName(target) ? method : target));
        }
        if (++actions > ACTIONS_MAX || ANSWERS.length() - begin + value.length() > BYTES_MAX) {
            ANSWERS.setLength(begin);
            throw new Misuse("one call sends or writes more than 10,000 times, or more than 1 MiB");
        }
        line(kind, target, method, value);
    }

    private static boolean isName(String text) {
        return text != null && text.indexOf('\t') < 0 && text.indexOf('\n') < 0 && text.indexOf('\r') < 0;
    }

    private static void line(String kind, String target, String method, String value) {
        ANSWERS.append(kind).append('\t').append(target).append('\t').append(method).append('\t');
        ANSWERS.append(value).append('\n');
    }

    private static void write(CharSequence text) throws IOException {
        OUT.write(text.toString().getBytes(StandardCharsets.UTF_8));
    }

    /// @param names the candidate's file and class
    public static void main(String[] names) throws Exception {
        file = names[0];
        var printing = new PrintStream(PRINTING, true, StandardCharsets.UTF_8);
        System.setOut(printing);
        System.setErr(printing);
        Map<Field, String> shared;
        try {
            constructor = Class.forName(names[1]).getDeclaredConstructor(World.class);
            constructor.setAccessible(true);
            shared = shared();
        } catch (ReflectiveOperationException | LinkageError e) {
            String needed = "Onsite needs a class named " + names[1] + " whose constructor takes a World.";
            Throwable cause = e instanceof ExceptionInInitializerError ? e.getCause() : null;
            String sentence = cause == null ? needed : described(cause);
            write("refused\t" + (cause == null ? 0 : lineIn(cause.getStackTrace())) + "\t" + OnsiteJson.text(sentence) + "\n");
            return;
        }
        watch(Thread.currentThread());
        write("ready\n");
        var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8), 1 << 16);
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            if (!line.isEmpty()) {
                running++;
                call(line.split("\t"));
                begin = ANSWERS.append('\n').length();
                actions = 0;
                running++;
                continue;
            }
            for (var each : shared.entrySet()) {
                if (!each.getValue().equals(OnsiteJson.shown(each.getKey().get(null)))) {
                    write("shared\t" + each.getKey().getName() + "\n");
                }
            }
            write(ANSWERS);
            ANSWERS.setLength(begin = 0);
        }
    }

    /// The static fields. On real servers, each would have its own.
    private static Map<Field, String> shared() throws IOException, ReflectiveOperationException {
        var found = new LinkedHashMap<Field, String>();
        try (var jar = new ZipFile(System.getProperty("java.class.path").split(File.pathSeparator)[0])) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                String name = entry.getName().replace(".class", "");
                if (name.startsWith("Onsite")) {
                    continue;
                }
                for (Field field : Class.forName(name).getDeclaredFields()) {
                    boolean constant = Modifier.isFinal(field.getModifiers()) && field.getType().isPrimitive();
                    if (Modifier.isStatic(field.getModifiers()) && !constant && !field.isSynthetic()) {
                        field.setAccessible(true);
                        found.put(field, OnsiteJson.shown(field.get(null)));
                    }
                }
            }
        }
        return found;
    }

    @SuppressWarnings("unchecked")
    private static void call(String[] call) {
        boolean shown = call[0].charAt(0) == '!';
        call[0] = call[0].substring(shown ? 1 : 0);
        PRINTING.kept.reset();
        PRINTING.bytes = 0;
        read = 0;
        room = call.length > 5 ? Long.parseLong(call[5]) : Integer.MAX_VALUE;
        try {
            var arguments = (List<Object>) OnsiteJson.parse(call[4]);
            boolean starts = call[3].equals("(start)");
            Running each = SERVERS.get(call[0]);
            World world =
                    starts
                            ? new World(
                                    (String) arguments.get(0),
                                    (List<String>) arguments.get(1),
                                    (Map<String, String>) arguments.get(2))
                            : each.world;
            world.begin(Long.parseLong(call[1]), Long.parseLong(call[2]));
            if (starts) {
                each = new Running(constructor.newInstance(world), world);
                SERVERS.put(call[0], each);
            } else {
                invoke(each.server, call[3], arguments);
            }
            if (read > 0) {
                line("read", Long.toString(Math.min(read, 999_999_999)), "", "null");
            }
            if (shown) {
                for (Field field : OnsiteJson.fields(each.server.getClass())) {
                    line("knows", field.getName(), "", OnsiteJson.shown(field.get(each.server)));
                }
            }
        } catch (Throwable thrown) {
            Throwable mistake = thrown instanceof InvocationTargetException ? thrown.getCause() : thrown;
            line("fail", "" + lineIn(mistake.getStackTrace()), "", OnsiteJson.text(described(mistake)));
        }
        if (shown) {
            line("print", "", "", OnsiteJson.text(PRINTING.kept.toString(StandardCharsets.UTF_8)));
        }
    }

    private static void invoke(Object server, String name, List<Object> arguments) throws ReflectiveOperationException {
        List<Method> methods = METHODS.computeIfAbsent(name, OnsiteDriver::named);
        for (Method method : methods) {
            Type[] types = method.getGenericParameterTypes();
            if (types.length == arguments.size()) {
                var values = new Object[types.length];
                try {
                    for (int i = 0; i < values.length; i++) {
                        values[i] = OnsiteJson.converted(arguments.get(i), types[i]);
                    }
                } catch (Misuse _) {
                    continue;
                }
                method.invoke(server, values);
                return;
            }
        }
        String given = String.format("%.80s", OnsiteJson.text(arguments));
        if (methods.isEmpty()) {
            throw new Misuse("there's no method " + name + " for " + given);
        }
        var types = new StringJoiner(", ", name + "(", ")");
        Arrays.stream(methods.getFirst().getParameterTypes()).forEach(type -> types.add(type.getSimpleName()));
        throw new Misuse(types + " can't be called with " + given);
    }

    /// Finds `newId` for `new_id`, too.
    private static List<Method> named(String name) {
        var found = new ArrayList<Method>();
        for (Class<?> type = constructor.getDeclaringClass(); type != Object.class; type = type.getSuperclass()) {
            Method[] methods = type.getDeclaredMethods();
            Arrays.sort(methods, Comparator.comparing(Method::toString));
            for (Method method : methods) {
                if (method.getName().replace("_", "").equalsIgnoreCase(name.replace("_", ""))) {
                    method.setAccessible(true);
                    found.add(method);
                }
            }
        }
        return found;
    }

    private static String described(Throwable mistake) {
        return switch (mistake) {
            case Misuse _ -> mistake.getMessage() + ".";
            case StackOverflowError _ -> "a method calls itself without end.";
            case OutOfMemoryError _ -> "it runs out of memory.";
            default ->
                    mistake.getClass().getSimpleName()
                            + (mistake.getMessage() == null ? "" : String.format(": %.200s", mistake.getMessage()));
        };
    }

    private static int lineIn(StackTraceElement[] stack) {
        for (StackTraceElement frame : stack) {
            if (file.equals(frame.getFileName())) {
                return Math.max(0, frame.getLineNumber());
            }
        }
        return 0;
    }

    /// Reports a call that has used a second of processor time, and ends the program.
    private static void watch(Thread main) {
        Thread.ofPlatform().daemon().start(() -> {
            try {
                long seen = 0;
                long since = -1;
                while (true) {
                    Thread.sleep(200);
                    long now = running;
                    if (now != seen || now % 2 == 0) {
                        seen = now;
                        since = -1;
                        continue;
                    }
                    long used = ManagementFactory.getThreadMXBean().getThreadCpuTime(main.threadId());
                    since = since < 0 ? used : since;
                    if (used - since > 1e9 && now == running) {
                        write(ANSWERS.substring(0, begin) + "stuck\t" + lineIn(main.getStackTrace()) + "\n");
                        Runtime.getRuntime().halt(0);
                    }
                }
            } catch (InterruptedException | IOException | OutOfMemoryError _) {
                Runtime.getRuntime().halt(1);
            }
        });
    }
}
