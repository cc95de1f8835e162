package onsite.app.exercises.coding.completion;

/// A method, function, field or constant.
///
/// @param owner a module, or a type for its static members; `List#` for the members of an instance
/// @param detail its parameters in parentheses; empty if it can't be called
/// @param returns a type, in which `E`, `T` and `K` stand for the owner's first type argument, and `V` for its second;
///     empty if it's unknown
record LibraryMember(String owner, String name, String detail, String returns) {}
