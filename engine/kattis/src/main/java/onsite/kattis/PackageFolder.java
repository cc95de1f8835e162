package onsite.kattis;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A package's folder. Symlinks may only point inside the package.
final class PackageFolder {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]{0,254}");
    private static final int ENTRIES_MAX = 50_000;
    private static final int TEXT_BYTES_MAX = 1 << 20;

    private final Path root;

    private PackageFolder(Path root) {
        this.root = root;
    }

    /// @param path relative to the package, with slashes
    /// @param real its path on disk, with symlinks resolved
    record Entry(String name, String path, Path real, boolean folder) {
        /// The name without its last extension.
        String base() {
            int dot = name.lastIndexOf('.');
            return folder || dot < 0 ? name : name.substring(0, dot);
        }

        boolean endsIn(String ending) {
            return !folder && name.endsWith(ending);
        }
    }

    static PackageFolder open(Path folder) throws UnusablePackageException {
        try {
            Path real = folder.toRealPath();
            if (!Files.isDirectory(real)) {
                throw new UnusablePackageException("this is not a folder: unpack the package first");
            }
            return new PackageFolder(real);
        } catch (IOException e) {
            throw new UnusablePackageException("there is no such folder");
        }
    }

    Path root() {
        return root;
    }

    boolean hasFolder(String path) {
        return Files.isDirectory(root.resolve(path));
    }

    boolean has(String path) {
        return Files.exists(root.resolve(path), LinkOption.NOFOLLOW_LINKS);
    }

    /// A folder's entries, sorted by name; empty if it doesn't exist. Skips hidden entries, `__pycache__`, and
    /// invalid names.
    ///
    /// @throws UnusablePackageException for a symlink that is broken or points outside the package
    List<Entry> entries(String path) throws UnusablePackageException {
        var entries = new ArrayList<Entry>();
        for (String name : names(path)) {
            if (isAllowed(name)) {
                String inside = path.isEmpty() ? name : path + "/" + name;
                Path real = real(inside);
                entries.add(new Entry(name, inside, real, Files.isDirectory(real)));
            }
        }
        return entries;
    }

    /// Whether the format allows a file or a folder of this name.
    static boolean isAllowed(String name) {
        return NAME.matcher(name).matches();
    }

    /// The sorted names in a folder, including invalid ones.
    List<String> names(String path) throws UnusablePackageException {
        if (!has(path)) {
            return List.of();
        }
        Path folder = real(path);
        if (!Files.isDirectory(folder)) {
            throw new UnusablePackageException(path + " is a file where a folder is expected");
        }
        try (Stream<Path> found = Files.list(folder)) {
            List<String> names = found.limit(ENTRIES_MAX + 1L)
                    .map(each -> String.valueOf(each.getFileName()))
                    .filter(name -> !name.startsWith(".") && !name.equals("__pycache__"))
                    .sorted()
                    .toList();
            if (names.size() > ENTRIES_MAX) {
                throw new UnusablePackageException(path + " has more than " + ENTRIES_MAX + " entries");
            }
            return names;
        } catch (IOException e) {
            throw new UnusablePackageException(path + " can't be listed: " + e.getMessage());
        }
    }

    /// A regular file of the package.
    Path file(String path) throws UnusablePackageException {
        Path real = real(path);
        if (!Files.isRegularFile(real, LinkOption.NOFOLLOW_LINKS)) {
            throw new UnusablePackageException(path + " is not a plain file");
        }
        return real;
    }

    String text(String path) throws UnusablePackageException {
        try (InputStream in = Files.newInputStream(file(path), LinkOption.NOFOLLOW_LINKS)) {
            byte[] bytes = in.readNBytes(TEXT_BYTES_MAX + 1);
            if (bytes.length > TEXT_BYTES_MAX) {
                throw new UnusablePackageException(path + " has more than 1 MiB, which no source or setting needs");
            }
            String text = new String(bytes, java.nio.charset.StandardCharsets.UTF_8);
            return text.startsWith("\uFEFF") ? text.substring(1) : text;
        } catch (IOException e) {
            throw new UnusablePackageException(path + " can't be read: " + e.getMessage());
        }
    }

    private Path real(String path) throws UnusablePackageException {
        try {
            Path real = root.resolve(path).toRealPath();
            if (!real.startsWith(root)) {
                throw new UnusablePackageException(
                        path + " is a link that leads out of the package: put the file itself there");
            }
            return real;
        } catch (IOException e) {
            throw new UnusablePackageException(path + " can't be found: it is missing, or a link to nowhere");
        }
    }
}
