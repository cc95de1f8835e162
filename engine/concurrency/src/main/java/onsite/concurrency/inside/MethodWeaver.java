package onsite.concurrency.inside;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Instruments one method with calls to [Hooks]. Stack operands that a hook needs are saved in local variables above
/// the method's own.
final class MethodWeaver implements CodeTransform {
    private static final String POOL = "java/util/concurrent/ThreadPoolExecutor";
    private static final ClassDesc HOOKS = ClassDesc.of(Hooks.class.getName());

    private final InstrumentedClasses classes;
    private final ClassModel type;
    private final String file;
    private final boolean initializer;
    private final boolean isStatic;
    private final boolean isSynchronized;
    private final int free;
    private int line;

    /// The number of allocated objects whose constructor hasn't run yet. The verifier forbids touching them.
    private int unfinished;

    /// False in a constructor until `super(…)` has been called.
    private boolean constructed;

    private @Nullable Label begin;

    MethodWeaver(InstrumentedClasses classes, ClassModel type, MethodModel method, String file) {
        this.classes = classes;
        this.type = type;
        this.file = file;
        this.initializer = method.methodName().equalsString("<clinit>");
        this.constructed = !method.methodName().equalsString("<init>");
        this.isStatic = method.flags().has(AccessFlag.STATIC);
        this.isSynchronized = method.flags().has(AccessFlag.SYNCHRONIZED);
        var code = (CodeAttribute) method.code().orElseThrow();
        this.free = code.maxLocals();
        code.elementStream()
                .filter(LineNumber.class::isInstance)
                .findFirst()
                .ifPresent(first -> line = ((LineNumber) first).line());
    }

    private String where() {
        return file + ":" + line;
    }

    private static void hook(CodeBuilder code, String name, ClassDesc result, ClassDesc... types) {
        code.invokestatic(HOOKS, name, MethodTypeDesc.of(result, types));
    }

    @Override
    public void atStart(CodeBuilder code) {
        if (initializer) {
            code.loadConstant(1);
            hook(code, "initializing", CD_void, CD_boolean);
        }
        if (isSynchronized) {
            loadLock(code);
            code.loadConstant(where());
            hook(code, "enter", CD_void, CD_Object, CD_String);
            begin = code.newBoundLabel();
        }
    }

    private void loadLock(CodeBuilder code) {
        if (isStatic) {
            code.loadConstant(type.thisClass().asSymbol());
        } else {
            code.aload(0);
        }
    }

    private void leave(CodeBuilder code) {
        if (initializer) {
            code.loadConstant(0);
            hook(code, "initializing", CD_void, CD_boolean);
        }
        if (isSynchronized) {
            loadLock(code);
            hook(code, "exit", CD_void, CD_Object);
        }
    }

    @Override
    public void atEnd(CodeBuilder code) {
        if (begin != null) {
            Label end = code.newBoundLabel();
            code.exceptionCatchAll(begin, end, end);
            leave(code);
            code.athrow();
        }
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
        switch (element) {
            case LineNumber number -> {
                line = number.line();
                code.with(number);
            }
            case ReturnInstruction end -> {
                leave(code);
                code.with(end);
            }
            case NewObjectInstruction created -> {
                JdkAllowlist.check(created.className().asInternalName(), "<init>", "", where());
                unfinished++;
                code.with(created);
            }
            case MonitorInstruction monitor -> {
                if (monitor.opcode() == Opcode.MONITORENTER) {
                    code.loadConstant(where());
                    hook(code, "enter", CD_void, CD_Object, CD_String);
                } else {
                    hook(code, "exit", CD_void, CD_Object);
                }
            }
            case FieldInstruction field when constructed -> field(code, field);
            case ArrayLoadInstruction load
            when constructed -> {
                code.dup2();
                element(code, false);
                code.with(load);
                if (load.typeKind().slotSize() == 1) {
                    code.dup();
                } else {
                    code.dup2();
                }
                BoxingBytecode.box(code, load.typeKind());
                hook(code, "value", CD_void, CD_Object);
            }
            case ArrayStoreInstruction store
            when constructed -> {
                code.storeLocal(store.typeKind(), free);
                code.dup2();
                element(code, true);
                code.loadLocal(store.typeKind(), free);
                BoxingBytecode.box(code, store.typeKind());
                hook(code, "value", CD_void, CD_Object);
                code.loadLocal(store.typeKind(), free);
                code.with(store);
            }
            case InvokeInstruction call -> call(code, call);
            default -> code.with(element);
        }
    }

    private void element(CodeBuilder code, boolean writes) {
        code.loadConstant(writes ? 1 : 0).loadConstant(where());
        hook(code, "element", CD_void, CD_Object, CD_int, CD_boolean, CD_String);
    }

    private void field(CodeBuilder code, FieldInstruction access) {
        String owner = access.owner().asInternalName();
        Optional<FieldModel> field = classes.field(owner, access.name().stringValue());
        if (field.isEmpty()) {
            code.with(access); // of the JDK, such as System.out
            return;
        }
        var flags = field.get().flags();
        boolean isStatic = flags.has(AccessFlag.STATIC);
        boolean writes = access.opcode() == Opcode.PUTFIELD || access.opcode() == Opcode.PUTSTATIC;
        ClassDesc type = access.typeSymbol();
        TypeKind kind = TypeKind.from(type);
        if (flags.has(AccessFlag.FINAL)) {
            code.with(access);
            if (!writes && !type.isPrimitive()) {
                code.dup().loadConstant(access.name().stringValue());
                hook(code, "named", CD_void, CD_Object, CD_String);
            }
            return;
        }
        if (writes) {
            code.storeLocal(kind, free);
        }
        if (isStatic) {
            code.loadConstant(owner);
        } else {
            code.dup();
        }
        code.loadConstant(access.name().stringValue())
                .loadConstant(flags.has(AccessFlag.VOLATILE) ? 1 : 0)
                .loadConstant(writes ? 1 : 0)
                .loadConstant(where());
        hook(code, "field", CD_void, CD_Object, CD_String, CD_boolean, CD_boolean, CD_String);
        if (writes) {
            if (isStatic) {
                code.getstatic(access.field());
            } else {
                code.dup().getfield(access.field());
            }
            BoxingBytecode.box(code, kind);
            code.loadLocal(kind, free);
            BoxingBytecode.box(code, kind);
            hook(code, "write", CD_void, CD_Object, CD_Object);
            code.loadLocal(kind, free).with(access);
        } else {
            code.with(access);
            BoxingBytecode.box(code, kind);
            hook(code, "read", CD_Object, CD_Object);
            BoxingBytecode.unbox(code, type);
        }
    }

    private void call(CodeBuilder code, InvokeInstruction call) {
        String name = call.name().stringValue();
        String types = call.type().stringValue();
        String declaring = call.owner().asInternalName();
        if (call.opcode() == Opcode.INVOKESPECIAL) {
            code.with(call);
            if (name.equals("<init>")) {
                if (declaring.equals(POOL)) {
                    controlThreads(code);
                }
                constructed |= unfinished == 0;
                unfinished = Math.max(0, unfinished - 1);
            }
            return;
        }
        Optional<String> owner = classes.foreignOwner(declaring, name, types);
        boolean isStatic = call.opcode() == Opcode.INVOKESTATIC;
        Optional<StandInLookup.Replacement> standIn =
                StandInLookup.find(owner.orElse(declaring), name, call.typeSymbol(), isStatic);
        if (standIn.isPresent() && (owner.isPresent() || declaring.equals(TestProgram.CLASS))) {
            code.loadConstant(where());
            hook(code, "at", CD_void, CD_String);
            code.invokestatic(standIn.get().owner(), name, standIn.get().types());
            return;
        }
        owner.ifPresent(foreign -> JdkAllowlist.check(foreign, name, types, where()));
        if (owner.isEmpty() || isStatic || !constructed || declaring.startsWith("[")) {
            code.with(call);
        } else {
            watched(code, call, name);
        }
    }

    /// Installs our thread factory on a pool that the submission has just created.
    private void controlThreads(CodeBuilder code) {
        if (unfinished == 0) {
            throw new UnsupportedConstruct(
                    where() + "\tOnsite can't check classes that extend ThreadPoolExecutor yet.");
        }
        code.dup();
        hook(code, "controlThreads", CD_void, CD_Object);
    }

    /// Surrounds a JDK call with hooks, saving the receiver and the arguments in local variables.
    private void watched(CodeBuilder code, InvokeInstruction call, String name) {
        MethodTypeDesc types = call.typeSymbol();
        int count = types.parameterCount();
        int[] slots = new int[count + 1];
        slots[0] = free;
        int next = free + 1;
        for (int i = 0; i < count; i++) {
            slots[i + 1] = next;
            next += TypeKind.from(types.parameterType(i)).slotSize();
        }
        for (int i = count; i > 0; i--) {
            code.storeLocal(TypeKind.from(types.parameterType(i - 1)), slots[i]);
        }
        code.dup().astore(free);
        describe(code, types, name, slots);
        hook(code, "call", CD_void, CD_Object, CD_String, CD_Object, CD_String);
        // These locals keep their values even if the JDK calls back into the submission.
        for (int i = 1; i <= count; i++) {
            code.loadLocal(TypeKind.from(types.parameterType(i - 1)), slots[i]);
        }
        code.with(call);
        TypeKind result = TypeKind.from(types.returnType());
        switch (result.slotSize()) {
            case 0 -> code.aconst_null();
            case 1 -> code.dup();
            default -> code.dup2();
        }
        BoxingBytecode.box(code, result);
        code.loadConstant(result == TypeKind.VOID ? 1 : 0).aload(free);
        describeArguments(code, types, name, slots);
        hook(code, "returned", CD_void, CD_Object, CD_boolean, CD_Object, CD_String, CD_Object, CD_String);
    }

    private void describe(CodeBuilder code, MethodTypeDesc types, String name, int[] slots) {
        code.aload(free);
        describeArguments(code, types, name, slots);
    }

    private void describeArguments(CodeBuilder code, MethodTypeDesc types, String name, int[] slots) {
        code.loadConstant(name);
        if (types.parameterCount() == 0) {
            code.aconst_null();
        } else {
            TypeKind first = TypeKind.from(types.parameterType(0));
            code.loadLocal(first, slots[1]);
            BoxingBytecode.box(code, first);
        }
        code.loadConstant(where());
    }
}
