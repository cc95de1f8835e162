package onsite.app.exercises.labs;

import java.util.ArrayList;
import java.util.List;
import onsite.exercise.Language;

/// The reference for the `world` API that a lab's servers can call, as Markdown.
final class WorldApiReference {
    /// @param java like `python` and `go`: the call without `world.`, or several separated by `;`
    private record Entry(String java, String python, String go, String meaning) {}

    private static final List<Entry> ENTRIES = List.of(
            new Entry(
                    "reply(client, 3)",
                    "reply(client, 3)",
                    "Reply(client, 3)",
                    "Responds to a client, now or in a later call. The value is optional."),
            new Entry(
                    "refuse(client, \"why\")",
                    "refuse(client, \"why\")",
                    "Refuse(client, \"why\")",
                    "Promises that the request had no effect, and never will."),
            new Entry(
                    "send(\"n2\", \"add\", 1)",
                    "send(\"n2\", \"add\", 1)",
                    "Send(\"n2\", \"add\", 1)",
                    "Calls that method on n2, if the message arrives. It gets the sender first, then your values."),
            new Entry(
                    "after(100, \"tick\")",
                    "after(100, \"tick\")",
                    "After(100, \"tick\")",
                    "Calls your own method in 100 ms, unless you crash first. It can take values, too."),
            new Entry("me();others()", "me;others", "Me;Others", "This server's name, and the names of the others."),
            new Entry("now()", "now", "Now", "Milliseconds on this server's clock."),
            new Entry("random(6)", "random(6)", "Random(6)", "A number from 0 to 5."),
            new Entry(
                    "disk().append(\"log\", text);disk().read(\"log\")",
                    "disk.append(\"log\", text);disk.read(\"log\")",
                    "Disk.Append(\"log\", text);Disk.Read(\"log\")",
                    "Adds to a file, and returns all of it. A missing file is empty."),
            new Entry(
                    "disk().sync()",
                    "disk.sync()",
                    "Disk.Sync()",
                    "Makes what you wrote survive a crash. What you send or reply next waits for it, usually 10 ms."),
            new Entry(
                    "disk().rename(\"new\", \"log\");disk().delete(\"log\")",
                    "disk.rename(\"new\", \"log\");disk.delete(\"log\")",
                    "Disk.Rename(\"new\", \"log\");Disk.Delete(\"log\")",
                    "Both take effect at once, even if you crash."),
            new Entry(
                    "log(\"leads\", 3)",
                    "log(\"leads\", 3)",
                    "Log(\"leads\", 3)",
                    "Shows a fact in the story. Some labs check it."));

    /// Only for the storage labs.
    private static final List<Entry> DISK_ENTRIES = List.of(
            new Entry(
                    "disk().readAt(\"data\", 100, 20)",
                    "disk.read_at(\"data\", 100, 20)",
                    "Disk.ReadAt(\"data\", 100, 20)",
                    "Returns 20 bytes starting at offset 100, or fewer if the file ends."),
            new Entry(
                    "disk().writeAt(\"data\", 100, text)",
                    "disk.write_at(\"data\", 100, text)",
                    "Disk.WriteAt(\"data\", 100, text)",
                    "Overwrites the file starting at offset 100. It grows if it has to, and a gap reads as spaces."),
            new Entry(
                    "disk().tryAppend(\"log\", text)",
                    "disk.try_append(\"log\", text)",
                    "Disk.TryAppend(\"log\", text)",
                    "Appends and returns true. If the text doesn't fit on the disk, it writes nothing and returns false."),
            new Entry(
                    "disk().size(\"log\");disk().files()",
                    "disk.size(\"log\");disk.files()",
                    "Disk.Size(\"log\");Disk.Files()",
                    "The length of a file, and the sorted names of all files."));

    private WorldApiReference() {}

    static String in(Language language, boolean aboutDisks) {
        var entries = new ArrayList<>(ENTRIES);
        if (aboutDisks) {
            entries.addAll(DISK_ENTRIES);
        }
        var text = new StringBuilder("| call | what it does |\n|---|---|\n");
        for (Entry entry : entries) {
            String code = switch (language) {
                case JAVA -> entry.java;
                case PYTHON -> entry.python;
                case GO -> entry.go;
                default -> throw language.notCore();
            };
            text.append("| `world.")
                    .append(code.replace(";", "` `world."))
                    .append("` | ")
                    .append(entry.meaning)
                    .append(" |\n");
        }
        String values = switch (language) {
            case JAVA ->
                "You can send numbers, strings, lists, maps and records. For the disk, `world.toJson(value)` turns them into one line, and `world.fromJson(line, Entry.class)` reads it.";
            case PYTHON -> "You can send numbers, strings, lists and dicts. For the disk, use the `json` module.";
            case GO ->
                "You can send numbers, strings, slices, maps and structs. Handlers and the fields that you send must start with a capital letter: `\"add\"` calls `Add`. For the disk, use `encoding/json`.";
            default -> throw language.notCore();
        };
        return text
                + "\n"
                + values
                + "\n\nAfter a crash, your constructor runs again with the same disk. The story shows your fields, and what you print.";
    }
}
