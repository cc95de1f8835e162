package onsite.concurrency.inside;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DirectMethodHandleDesc.Kind;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Turns method references such as `Thread::start` into lambdas. Otherwise the JDK would make the
/// call, and [MethodWeaver] would never see it.
final class MethodReferenceRewriter {
    private static final Map<Kind, Opcode> CALLS = Map.of(
            Kind.STATIC, Opcode.INVOKESTATIC,
            Kind.INTERFACE_STATIC, Opcode.INVOKESTATIC,
            Kind.VIRTUAL, Opcode.INVOKEVIRTUAL,
            Kind.INTERFACE_VIRTUAL, Opcode.INVOKEINTERFACE);

    private final ClassModel model;
    private final List<Lambda> lambdas = new ArrayList<>();
    private int line;

    /// A synthetic method that calls the target.
    private record Lambda(String name, MethodTypeDesc types, DirectMethodHandleDesc target, int line) {}

    private MethodReferenceRewriter(ClassModel model) {
        this.model = model;
    }

    static ClassModel asLambdas(ClassFile format, ClassModel model) {
        boolean hasAny = model.methods().stream()
                .flatMap(method -> method.code().stream())
                .flatMap(CodeModel::elementStream)
                .anyMatch(MethodReferenceRewriter::isReference);
        if (!hasAny) {
            return model;
        }
        var references = new MethodReferenceRewriter(model);
        ClassTransform transform = ClassTransform.transformingMethodBodies(references::replace)
                .andThen(ClassTransform.endHandler(references::addLambdas));
        return format.parse(format.transformClass(model, transform));
    }

    private static boolean isReference(CodeElement element) {
        return element instanceof InvokeDynamicInstruction site
                && site.bootstrapMethod().methodName().equals("metafactory")
                && site.bootstrapArgs().get(1) instanceof DirectMethodHandleDesc target
                && CALLS.containsKey(target.kind())
                && !target.methodName().startsWith("lambda$");
    }

    private void replace(CodeBuilder code, CodeElement element) {
        if (element instanceof LineNumber number) {
            line = number.line();
        }
        if (!isReference(element)) {
            code.with(element);
            return;
        }
        var site = (InvokeDynamicInstruction) element;
        ConstantDesc[] arguments = site.bootstrapArgs().toArray(ConstantDesc[]::new);
        var target = (DirectMethodHandleDesc) arguments[1];
        MethodTypeDesc types = target.invocationType();
        if (site.typeSymbol().parameterCount() == 1) { // the object in `lock::unlock`
            types = types.changeParameterType(0, site.typeSymbol().parameterType(0));
        }
        var lambda = new Lambda("lambda$reference$" + lambdas.size(), types, target, line);
        lambdas.add(lambda);
        Kind kind = model.flags().has(AccessFlag.INTERFACE) ? Kind.INTERFACE_STATIC : Kind.STATIC;
        arguments[1] = MethodHandleDesc.ofMethod(kind, model.thisClass().asSymbol(), lambda.name, types);
        code.invokedynamic(DynamicCallSiteDesc.of(
                site.bootstrapMethod(), site.name().stringValue(), site.typeSymbol(), arguments));
    }

    private void addLambdas(ClassBuilder type) {
        int flags = ClassFile.ACC_PRIVATE | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC;
        for (Lambda lambda : lambdas) {
            type.withMethodBody(lambda.name, lambda.types, flags, code -> call(code, lambda));
        }
    }

    private static void call(CodeBuilder code, Lambda lambda) {
        code.lineNumber(lambda.line);
        for (int i = 0; i < lambda.types.parameterCount(); i++) {
            code.loadLocal(TypeKind.from(lambda.types.parameterType(i)), code.parameterSlot(i));
        }
        DirectMethodHandleDesc target = lambda.target;
        code.invoke(
                CALLS.getOrDefault(target.kind(), Opcode.INVOKESTATIC),
                target.owner(),
                target.methodName(),
                MethodTypeDesc.ofDescriptor(target.lookupDescriptor()),
                target.isOwnerInterface());
        code.return_(TypeKind.from(lambda.types.returnType()));
    }
}
