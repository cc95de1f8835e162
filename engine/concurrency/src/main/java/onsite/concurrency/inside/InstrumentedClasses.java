package onsite.concurrency.inside;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.invoke.VarHandle;
import java.lang.reflect.AccessFlag;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/// Instruments and loads the classes of one jar, by internal names such as `java/util/List`. Each loader defines them
/// anew, so that every program starts with fresh static fields.
final class InstrumentedClasses {
    private final Map<String, byte[]> bytes = new HashMap<>();
    private final Map<String, ClassModel> models = new HashMap<>();
    private final Map<String, byte[]> woven = new HashMap<>();

    InstrumentedClasses(Path jar) throws IOException {
        try (var zip = new ZipFile(jar.toFile())) {
            for (var entries = zip.entries(); entries.hasMoreElements(); ) {
                var entry = entries.nextElement();
                if (entry.getName().endsWith(".class")) {
                    String name = entry.getName().replace(".class", "");
                    byte[] content = zip.getInputStream(entry).readAllBytes();
                    bytes.put(name, content);
                    models.put(name, ClassFile.of().parse(content));
                }
            }
        }
    }

    /// Instruments all classes.
    ///
    /// @throws UnsupportedConstruct if one uses something that we can't control
    void weave() {
        var resolver = ClassHierarchyResolver.ofResourceParsing(type -> {
                    String name = type.descriptorString();
                    byte[] content = bytes.get(name.substring(1, name.length() - 1));
                    return content == null ? null : new ByteArrayInputStream(content);
                })
                .orElse(ClassHierarchyResolver.defaultResolver());
        var file = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(resolver));
        models.replaceAll((_, model) -> MethodReferenceRewriter.asLambdas(file, model));
        models.forEach((name, model) -> woven.put(name, new ClassWeaver(this, model).weave(file)));
    }

    ClassLoader loader() {
        return new ClassLoader(InstrumentedClasses.class.getClassLoader()) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                byte[] content = woven.get(name.replace('.', '/'));
                if (content == null) {
                    throw new ClassNotFoundException(name);
                }
                return defineClass(name, content, 0, content.length);
            }
        };
    }

    /// Whether static fields can carry state from one run to the next.
    ///
    /// @param loader the loader that defined these classes
    boolean haveState(ClassLoader loader) {
        for (ClassModel type : models.values()) {
            for (FieldModel field : type.fields()) {
                if (field.flags().has(AccessFlag.STATIC)
                        && !field.flags().has(AccessFlag.SYNTHETIC)
                        && !(field.flags().has(AccessFlag.FINAL) && neverChanges(loader, type, field))) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean neverChanges(ClassLoader loader, ClassModel type, FieldModel field) {
        try {
            Field real = loader.loadClass(type.thisClass().asInternalName().replace('/', '.'))
                    .getDeclaredField(field.fieldName().stringValue());
            real.setAccessible(true);
            return switch (real.get(null)) {
                case null -> true;
                case Number _, String _, Boolean _, Character _, Enum<?> _, VarHandle _ -> true;
                case Object value when value.getClass() == Object.class -> true; // only a lock
                case Object value ->
                    value.getClass().isSynthetic() // a lambda
                            && value.getClass().getDeclaredFields().length == 0;
            };
        } catch (ReflectiveOperationException | LinkageError e) {
            return false;
        }
    }

    /// Finds a field of one of these classes, including inherited ones.
    Optional<FieldModel> field(String owner, String name) {
        for (ClassModel type = models.get(owner); type != null; type = parent(type)) {
            for (FieldModel field : type.fields()) {
                if (field.fieldName().equalsString(name)) {
                    return Optional.of(field);
                }
            }
        }
        return Optional.empty();
    }

    private @Nullable ClassModel parent(ClassModel type) {
        return type.superclass()
                .map(parent -> models.get(parent.asInternalName()))
                .orElse(null);
    }

    /// Returns the JDK class that a method comes from; empty if one of these classes declares it.
    Optional<String> foreignOwner(String owner, String method, String types) {
        String name = owner;
        for (ClassModel type = models.get(owner); type != null; type = models.get(name)) {
            boolean declared = type.methods().stream()
                    .anyMatch(each -> each.methodName().equalsString(method)
                            && each.methodType().equalsString(types));
            if (declared || type.superclass().isEmpty()) {
                return Optional.empty();
            }
            if (type.flags().has(AccessFlag.INTERFACE)) {
                return Optional.empty();
            }
            name = type.superclass().get().asInternalName();
        }
        return Optional.of(name);
    }
}
