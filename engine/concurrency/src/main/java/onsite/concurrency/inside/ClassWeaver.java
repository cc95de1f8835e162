package onsite.concurrency.inside;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.SourceFileAttribute;
import java.lang.reflect.AccessFlag;

/// Instruments one class, so that it calls [Hooks].
final class ClassWeaver {
    private final InstrumentedClasses classes;
    private final ClassModel model;
    private final String file;

    ClassWeaver(InstrumentedClasses classes, ClassModel model) {
        this.classes = classes;
        this.model = model;
        this.file = model.findAttribute(Attributes.sourceFile())
                .map(SourceFileAttribute::sourceFile)
                .map(Object::toString)
                .orElse("");
    }

    byte[] weave(ClassFile format) {
        return format.transformClass(model, (type, element) -> {
            if (element instanceof MethodModel method && method.code().isPresent()) {
                int flags = method.flags().flagsMask() & ~AccessFlag.SYNCHRONIZED.mask();
                type.withMethod(method.methodName(), method.methodType(), flags, builder -> {
                    for (MethodElement each : method) {
                        switch (each) {
                            case CodeModel code ->
                                builder.transformCode(code, new MethodWeaver(classes, model, method, file));
                            case java.lang.classfile.AccessFlags _ -> {}
                            default -> builder.with(each);
                        }
                    }
                });
            } else {
                type.with(element);
            }
        });
    }
}
