package onsite.harness;

import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import onsite.exercise.Signature;
import onsite.exercise.Type;
import org.jspecify.annotations.Nullable;

/// The submission's class that implements a signature, ready to be instantiated and called.
///
/// Calls the submission by reflection instead of generating wrapper source, so that its other declarations (a package,
/// a `main`, a class named like one of ours) can't conflict.
final class EntryPoint {
    private final SubmissionNodes nodes;
    private final ValueCodec codec;
    private final TypeCoercion coercion;
    private final Instantiator instantiator;
    private final Parameters constructorParameters;
    private final Map<String, Operation> operations;
    private EntryPoint back = this;

    /// @param declared the types that the submission declares; null if they match the signature
    @SuppressWarnings("ArrayRecordComponent") // reflection gives an array
    record Parameters(List<Type> types, java.lang.reflect.Type @Nullable [] declared) {}

    record Operation(MethodAccess method, Parameters parameters, Type result) {}

    /// A call whose arguments are already decoded, so that it's ready to be timed.
    @SuppressWarnings("ArrayRecordComponent") // reflection takes an array as it is
    record Prepared(Operation operation, @Nullable Object[] arguments) {}

    /// A test of a class: the constructor's arguments, and the calls.
    @SuppressWarnings("ArrayRecordComponent") // reflection takes an array as it is
    record CallSequence(@Nullable Object[] arguments, List<Prepared> calls) {}

    /// @param operations keyed by their names in the signature
    EntryPoint(
            SubmissionNodes nodes,
            Instantiator instantiator,
            Parameters constructorParameters,
            Map<String, Operation> operations) {
        this.nodes = nodes;
        this.codec = new ValueCodec(nodes);
        this.coercion = new TypeCoercion(codec);
        this.instantiator = instantiator;
        this.constructorParameters = constructorParameters;
        this.operations = operations;
    }

    /// Makes a round trip call its second method on a separately loaded copy of the program. The two methods then
    /// share no static fields, so the return value must carry all the state.
    void separate(EntryPoint again) {
        back = again;
    }

    ValueCodec codec() {
        return codec;
    }

    /// The codec for the result of [#call].
    ValueCodec answerCodec() {
        return back.codec;
    }

    private Operation operation(String name) {
        Operation operation = operations.get(name);
        if (operation == null) {
            throw new IllegalArgumentException("the signature has no method " + name);
        }
        return operation;
    }

    Prepared read(Signature.Function function, byte[] test) {
        if (function.answer() instanceof Signature.Answer.Copy) {
            nodes.rememberGiven();
        }
        Operation operation = operation(function.method().name());
        var in = new ColumnReader(test, codec, nodes);
        @Nullable Object[] arguments = arguments(operation.parameters(), 1, in)[0];
        if (function.answer() instanceof Signature.Answer.NodeOf(String tree)) {
            Object root = arguments[function.position(tree)];
            for (int i = 0; i < arguments.length; i++) {
                arguments[i] = nodes.inTree(root, arguments[i]);
            }
        }
        return new Prepared(operation, arguments);
    }

    CallSequence read(Signature.ClassOf type, byte[] test) {
        var in = new ColumnReader(test, codec, nodes);
        @Nullable Object[] first = arguments(constructorParameters, 1, in)[0];
        int[] order = in.numbers(in.number());
        int count = type.methods().size();
        Operation[] methods = new Operation[count];
        @Nullable Object[][][] arguments = new Object[count][][];
        for (int i = 0; i < count; i++) {
            methods[i] = operation(type.methods().get(i).name());
            arguments[i] = arguments(methods[i].parameters(), in.number(), in);
        }
        int[] made = new int[count];
        var calls = new ArrayList<Prepared>(order.length);
        for (int method : order) {
            calls.add(new Prepared(methods[method], arguments[method][made[method]++]));
        }
        return new CallSequence(first, calls);
    }

    /// @return for each call, its arguments
    private @Nullable Object[][] arguments(Parameters parameters, int calls, ColumnReader in) {
        List<Type> types = parameters.types();
        @Nullable Object[][] arguments = new Object[calls][];
        int width = types.size();
        for (int call = 0; call < calls; call++) {
            arguments[call] = new Object[width];
        }
        var declared = parameters.declared();
        for (int i = 0; i < width; i++) {
            Type type = types.get(i);
            Object column = in.column(type, calls);
            for (int call = 0; call < calls; call++) {
                Object value = ColumnReader.element(column, call);
                @Nullable Object[] row = arguments[call];
                row[i] = declared == null ? value : coercion.given(type, value, declared[i]);
            }
        }
        return arguments;
    }

    /// @throws InvocationTargetException wraps whatever the submission threw
    Object construct(@Nullable Object[] arguments) throws InvocationTargetException {
        return instantiator.make(arguments);
    }

    /// Calls a function on a new object. In a round trip, passes the result to the second method of
    /// an object that [#separate] provides.
    ///
    /// @throws InvocationTargetException with whatever the submission threw
    @Nullable
    Object call(Signature.Function function, Prepared call) throws InvocationTargetException {
        Object result = call(construct(new Object[0]), call);
        if (!(function.answer() instanceof Signature.Answer.RoundTrip trip)) {
            return result;
        }
        var second = new Prepared(back.operation(trip.back().name()), new Object[] {result});
        return call(back.construct(new Object[0]), second);
    }

    /// @throws InvocationTargetException wraps whatever the submission threw
    static @Nullable Object call(Object target, Prepared call) throws InvocationTargetException {
        try {
            return call.operation().method().call(target, call.arguments());
        } catch (InvocationTargetException e) {
            throw e;
        } catch (Throwable e) {
            throw new InvocationTargetException(e);
        }
    }
}
