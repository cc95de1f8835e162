package onsite.runner.sandbox;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A piece of a classic BPF program for seccomp(2), in which every path ends with a decision.
final class SeccompRule {
    private static final int LOAD_WORD = 0x20;
    private static final int JUMP_EQUAL = 0x15;
    private static final int JUMP_AT_LEAST = 0x35;
    private static final int AND = 0x54;
    private static final int RETURN = 0x06;

    // Offsets in struct seccomp_data.
    private static final int NUMBER = 0;
    private static final int ARCHITECTURE = 4;
    private static final int ARGUMENTS = 16;

    /// Numbers from here on belong to x86-64's second ABI, x32.
    private static final int X32 = 0x40000000;

    static final SeccompRule ALLOW = returning(0x7fff0000);

    /// Suspends the call until the [SeccompSupervisor] has decided.
    static final SeccompRule ASK = returning(0x7fc00000);

    static final SeccompRule REFUSE = error(Libc.EPERM);
    static final SeccompRule UNKNOWN = error(Libc.ENOSYS);

    /// Skips the call, and reports success.
    static final SeccompRule IGNORE = error(0);

    private static final SeccompRule KILL = returning(0x80000000);

    private record Instruction(int code, int whenTrue, int whenFalse, int value) {
        Instruction {
            if (whenFalse > 255) {
                throw new IllegalArgumentException("a jump of " + whenFalse + " instructions is too far");
            }
        }

        Instruction(int code, int value) {
            this(code, 0, 0, value);
        }
    }

    private final List<Instruction> code;

    private SeccompRule(List<Instruction> code) {
        this.code = code;
    }

    private static SeccompRule returning(int action) {
        return new SeccompRule(List.of(new Instruction(RETURN, action)));
    }

    static SeccompRule error(int errno) {
        return returning(0x00050000 | errno);
    }

    /// Branches on the low 32 bits of an argument, which is all that the kernel reads of an `int`.
    ///
    /// @param argument its index, from 0
    static SeccompRule ifBits(int argument, int mask, int value, SeccompRule then, SeccompRule otherwise) {
        var code = new ArrayList<Instruction>();
        code.add(new Instruction(LOAD_WORD, ARGUMENTS + 8 * argument));
        code.add(new Instruction(AND, mask));
        then.addBranch(code, JUMP_EQUAL, value);
        code.addAll(otherwise.code);
        return new SeccompRule(code);
    }

    static SeccompRule ifOneOf(int argument, List<Integer> values, SeccompRule then, SeccompRule otherwise) {
        SeccompRule rule = otherwise;
        for (int value : values) {
            rule = ifBits(argument, -1, value, then, rule);
        }
        return rule;
    }

    private void addBranch(List<Instruction> program, int jump, int value) {
        program.add(new Instruction(jump, 0, code.size(), value));
        program.addAll(code);
    }

    /// A whole filter, which allows the calls that have no rule.
    ///
    /// @param unknownFrom the first number of the calls that get ENOSYS, as on an older kernel
    static byte[] program(Architecture architecture, Map<SystemCall, SeccompRule> rules, int unknownFrom) {
        var program = new ArrayList<Instruction>();
        program.add(new Instruction(LOAD_WORD, ARCHITECTURE));
        program.add(new Instruction(JUMP_EQUAL, 1, 0, architecture.audit()));
        program.addAll(KILL.code);
        program.add(new Instruction(LOAD_WORD, NUMBER));
        KILL.addBranch(program, JUMP_AT_LEAST, X32);
        UNKNOWN.addBranch(program, JUMP_AT_LEAST, unknownFrom);
        rules.forEach((call, rule) -> {
            if (call.number(architecture) >= 0) {
                rule.addBranch(program, JUMP_EQUAL, call.number(architecture));
            }
        });
        program.addAll(ALLOW.code);
        ByteBuffer bytes = ByteBuffer.allocate(8 * program.size()).order(ByteOrder.nativeOrder());
        for (Instruction instruction : program) {
            bytes.putShort((short) instruction.code)
                    .put((byte) instruction.whenTrue)
                    .put((byte) instruction.whenFalse)
                    .putInt(instruction.value);
        }
        return bytes.array();
    }
}
