package onsite.concurrency.inside;

import static java.lang.constant.ConstantDescs.CD_Object;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.TypeKind;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;

/// Emits bytecode that boxes or unboxes the value on top of the stack.
final class BoxingBytecode {
    private BoxingBytecode() {}

    private static ClassDesc box(TypeKind kind) {
        return ClassDesc.of("java.lang."
                + switch (kind) {
                    case BOOLEAN -> "Boolean";
                    case BYTE -> "Byte";
                    case CHAR -> "Character";
                    case SHORT -> "Short";
                    case INT -> "Integer";
                    case LONG -> "Long";
                    case FLOAT -> "Float";
                    case DOUBLE -> "Double";
                    case REFERENCE, VOID -> "Object";
                });
    }

    static void box(CodeBuilder code, TypeKind kind) {
        if (kind != TypeKind.REFERENCE && kind != TypeKind.VOID) {
            ClassDesc box = box(kind);
            code.invokestatic(box, "valueOf", MethodTypeDesc.of(box, kind.upperBound()));
        }
    }

    static void unbox(CodeBuilder code, ClassDesc type) {
        TypeKind kind = TypeKind.from(type);
        if (kind != TypeKind.REFERENCE) {
            ClassDesc box = box(kind);
            code.checkcast(box).invokevirtual(box, type.displayName() + "Value", MethodTypeDesc.of(type));
        } else if (!type.equals(CD_Object)) {
            code.checkcast(type);
        }
    }
}
