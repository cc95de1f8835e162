package onsite.judge.explain;

/// One measurement at one input size.
///
/// @param size n
/// @param amount microseconds or bytes
record ComplexitySample(long size, long amount) {}
