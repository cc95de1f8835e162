package onsite.harness;

import java.util.Map;
import java.util.TreeMap;

/// Loads classes from the bytecode that the judge sent.
final class MemoryClassLoader extends ClassLoader {
    /// The loader's name, which distinguishes a submission's stack frames from library frames.
    static final String NAME = "submission";

    private final Map<String, byte[]> classes;

    /// @param classes bytes by binary name
    MemoryClassLoader(Map<String, byte[]> classes, ClassLoader parent) {
        super(NAME, parent);
        this.classes = new TreeMap<>(classes);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        byte[] bytes = classes.get(name);
        if (bytes == null) {
            throw new ClassNotFoundException(name);
        }
        return defineClass(name, bytes, 0, bytes.length);
    }

    /// Adds a class that was generated here.
    ///
    /// @param name a [#freeName]
    Class<?> define(String name, byte[] bytes) {
        return defineClass(name, bytes, 0, bytes.length);
    }

    /// A binary name that no class has yet.
    String freeName(String packageName, String ending) {
        String prefix = packageName.isEmpty() ? "" : packageName + ".";
        for (int i = 0; ; i++) {
            String name = prefix + "$" + i + ending;
            if (!classes.containsKey(name) && findLoadedClass(name) == null) {
                return name;
            }
        }
    }

    /// Loads child-first, so that a submission's class shadows a harness class with the same name.
    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (classes.containsKey(name)) {
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                return loaded != null ? loaded : findClass(name);
            }
        }
        return super.loadClass(name, resolve);
    }
}
