// Runs one C++ submission inside the sandbox. It's compiled once for each compiler and set of flags, after prelude.hpp.
//
// File descriptor 0 brings the tests, 1 takes the answers, 2 takes what the submission prints. The Java package
// onsite.runner.wire describes the format.
//
// After a crash, nothing in the process can be trusted. So it reports the crash, and starts its own program again for
// the next test. With ONSITE_LINES, it also finds the line. With ONSITE_SANITIZED, it's built with sanitizers.
#include <cxxabi.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>
#include <unwind.h>
#ifdef __APPLE__
#include <mach-o/dyld.h>
#include <malloc/malloc.h>
#define malloc_usable_size malloc_size
using PageState = char;
#else
#include <malloc.h>
using PageState = unsigned char;
#endif

namespace onsite {
ONSITE_USUAL_TYPES()

namespace {
constexpr int TESTS = 100, ANSWERS = 101;  // file descriptors
constexpr int FRAME_TEST = 0;
constexpr int HALF_REPORTED = 97;  // the exit status of a first half that has reported its failure
constexpr size_t STACK_BYTES = 200 << 20, STACK_GUARD_BYTES = 64 << 20, STACK_STEP = 64 << 10;
constexpr const char* STACK_OVERFLOW = "the recursion is too deep: stack overflow";

enum class Phase { LOADING, WAITING, TESTING };

// These need no constructors, because the submission's globals may be constructed first.
Phase phase;
char nonce[64], resume[128];
FILE *answers, *toSecondHalf;
int testIndex;
bool weighing, remembersGiven;
const char* unread;
char *stack, *stackAtStart;
long long nanos, runningSince;
long long liveBytes, peakBytes, inputBytes;

std::string frame, out;
std::unordered_set<void*> given;

long long cpuNanos() {
    timespec time;
    clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &time);
    return time.tv_sec * 1'000'000'000LL + time.tv_nsec;
}

bool readFully(int channel, void* to, size_t size) {
    for (size_t done = 0; done < size;) {
        ssize_t count = ::read(channel, static_cast<char*>(to) + done, size - done);
        if (count == 0 || (count < 0 && errno != EINTR)) return false;
        if (count > 0) done += count;
    }
    return true;
}

void flushPrints() {
    std::cout.flush(), std::clog.flush();
    fflush(stdout);
}

// Allocates nothing, so that it works with a broken heap.
void send(const char* kind, std::string_view payload) {
    flushPrints();
    fprintf(answers, "%s %s %lld %.*s\n", nonce, kind, nanos, int(payload.size()), payload.data());
    fflush(answers);
}

// Goes on with the next test in a fresh process.
[[noreturn]] void restart() {
    if (toSecondHalf) _exit(HALF_REPORTED);
    snprintf(resume, sizeof resume, "ONSITE_RESUME=%s %d", nonce, testIndex + 1);
    const char* program = getenv("ONSITE_PROGRAM");
    execl(program, program, nullptr);
    _exit(1);
}

// The submission's innermost line on the call stack; 0 if unknown.
//
// In a recursion, the most frequent line: that's the call, while the innermost line is there by chance.
int currentLine([[maybe_unused]] bool isRecursion) {
    int found = 0;
#ifdef ONSITE_LINES
#ifdef __APPLE__
    char loadAddress[32];
    snprintf(loadAddress, sizeof loadAddress, "%p", _dyld_get_image_header(0));
    std::string command = std::string("atos -o \"$ONSITE_PROGRAM\" -l ") + loadAddress;
#else
    std::string command = "addr2line -s -e \"$ONSITE_PROGRAM\"";
#endif
    _Unwind_Backtrace([](_Unwind_Context* context, void* argument) {
        auto& command = *static_cast<std::string*>(argument);
        int isExact = 0;
        size_t address = _Unwind_GetIPInfo(context, &isExact);
        char word[32];
        snprintf(word, sizeof word, " %#zx", address - !isExact);  // a return address is after its call
        return (command += word).size() < 1000 ? _URC_NO_REASON : _URC_END_OF_STACK;
    }, &command);
    std::map<int, int> counts;
    FILE* places = popen((command + " 2>&1").c_str(), "r");
    for (char place[512]; places && fgets(place, sizeof place, places);) {
        const char* parenthesis = strrchr(place, '(');  // atos prints "function (in program) (file:line)"
        const char* file = parenthesis && strstr(parenthesis, ".cpp:") ? parenthesis + 1 : place;
        const char* extension = strstr(file, ".cpp:");
        int line = extension && strncmp(file, "onsite_", 7) && strncmp(file, "asan_", 5) ? atoi(extension + 5) : 0;
        if (line && (!found || (isRecursion && ++counts[line] > counts[found]))) found = line;
    }
    if (places) pclose(places);
#endif
    return found;
}

[[noreturn]] void fail(const char* type, const char* detail = "", int line = 0) {
    if (runningSince) nanos += cpuNanos() - runningSince;
    if (!line) line = currentLine(type == STACK_OVERFLOW);
    char texts[2][1000], json[2100];
    snprintf(texts[0], sizeof texts[0], "%s", type);
    snprintf(texts[1], sizeof texts[1], "%s", detail);
    for (char* text : texts) {
        for (; *text; text++) *text = *text == '"' ? '\'' : *text == '\\' || (unsigned char)*text < ' ' ? ' ' : *text;
    }
    if (phase == Phase::TESTING) {
        snprintf(json, sizeof json, R"({"type":"%s","message":"%s","line":%d})", texts[0], texts[1], line);
        send("error", json);
        restart();
    }
    if (phase == Phase::LOADING) {
        snprintf(json, sizeof json, R"({"message":"%s%s%s"})", texts[0], *detail ? ": " : "", texts[1]);
        send("load", json);
    }
    _exit(1);
}

void onSignal(int signal, siginfo_t* info, void*) {
    char* address = static_cast<char*>(info->si_addr);
    if (signal == SIGABRT) fail("the program aborted: an assertion failed, or memory was corrupted or freed twice");
    if (signal == SIGFPE) fail("a division by zero, or one whose result doesn't fit");
    if (signal == SIGILL || signal == SIGTRAP) {
        fail("undefined behavior: a null pointer, an index out of bounds, a division by zero or a missing return");
    }
    if (stack && address < stack && address >= stack - STACK_GUARD_BYTES) fail(STACK_OVERFLOW);
    fail("segmentation fault: the code accessed invalid memory");
}

// Nothing catches exceptions, so the call stack still shows where this one was thrown.
void onUncaught() {
    const std::type_info* type = abi::__cxa_current_exception_type();
    if (!type) fail("the program called std::terminate");
    const char* name = abi::__cxa_demangle(type->name(), nullptr, nullptr, nullptr);
    try {
        throw;
    } catch (const std::bad_array_new_length&) {
        fail("the size of a new array is negative or far too large");
    } catch (const std::bad_alloc&) {
        fail("MemoryError");
    } catch (const std::exception& thrown) {
        fail(name ? name : "an exception", thrown.what());
    } catch (...) {
        fail("it threw a value of this type", name ? name : type->name());
    }
}

// Runs before the submission's globals are constructed. Its standard input is empty, and its standard output goes where
// standard error goes.
__attribute__((constructor(101))) void takeChannels() {
    static std::ios_base::Init streams;
    const char* resumed = getenv("ONSITE_RESUME");
    if (resumed && sscanf(resumed, "%63s %d", nonce, &testIndex) == 2) {
        dup2(0, 1);  // what the globals print was already shown
    } else {
        dup2(0, TESTS), dup2(1, ANSWERS), dup2(::open("/dev/null", O_RDWR), 0), dup2(2, 1);
        char* end = nonce;
        while (end < nonce + sizeof nonce - 1 && readFully(TESTS, end, 1) && *end != '\n') end++;
        *end = 0;
    }
    putenv(strcpy(resume, "ONSITE_RESUME="));
    static char printed[BUFSIZ], answered[1 << 16];
    setvbuf(answers = fdopen(ANSWERS, "w"), answered, _IOFBF, sizeof answered);
    setvbuf(stdout, printed, _IOLBF, sizeof printed);
    struct sigaction action = {};
    action.sa_sigaction = onSignal;
    action.sa_flags = SA_SIGINFO | SA_ONSTACK | SA_NODEFER;  // a blocked signal would stay blocked after a restart
    for (int signal : {SIGSEGV, SIGBUS, SIGABRT, SIGFPE, SIGILL, SIGTRAP}) sigaction(signal, &action, nullptr);
    std::set_terminate(onUncaught);
}

void count(void* block, int sign) {
    if (block) liveBytes += sign * (long long)malloc_usable_size(block);
    if (liveBytes > peakBytes) peakBytes = liveBytes;
}

// Zeroes the unused stack, so that usedStackBytes can tell how much of it a call needs.
void clearStack() {
    char here;
    stackAtStart = &here;
    char* pages = stack + (stackAtStart - stack - 1024) / STACK_STEP * STACK_STEP;
    mmap(stack, pages - stack, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANON | MAP_FIXED, -1, 0);
    for (volatile char* at = pages; at < stackAtStart - 1024; at++) *at = 0;
}

// Recursion and arrays such as `int table[n]` are memory, too. The first few calls are free.
long long usedStackBytes() {
    static PageState resident[STACK_BYTES / 4096];
    size_t pageBytes = getpagesize(), page = 0;
    if (mincore(stack, STACK_BYTES, resident)) return 0;
    while (!(resident[page] & 1)) page++;
    const volatile char* lowest = stack + page * pageBytes;
    while (lowest < stackAtStart && !*lowest) lowest++;
    return std::max<long long>(0, stackAtStart - lowest - 4096);
}

// The first signed overflow of a checked run. It's often harmless, so it's reported only if nothing worse happens.
char overflow[256];
int overflowLine;

void runTest(bool isWeighed) {
    weighing = isWeighed, unread = frame.data(), nanos = 0;
    out.clear();
    long long before = liveBytes;
    onsite_test();
    if (*overflow) fail(overflow, "", overflowLine);
    given.clear();
    if (weighing) {
        std::string peak = std::to_string(peakBytes - before + usedStackBytes());
        send("ok", "[" + peak + "," + peak + "," + std::to_string(inputBytes - before) + "]");
    } else {
        send("ok", {out.data(), out.size() - 1});
    }
}

void* serve(void*) {
    static char signalStack[256 << 10];
    stack_t alternate = {};
    alternate.ss_sp = signalStack, alternate.ss_size = sizeof signalStack;
    sigaltstack(&alternate, nullptr);
    flushPrints(), dup2(2, 1);
    long long keptBytes = -1;  // by the first test, which may have filled a cache
    for (int head[2]; readFully(TESTS, head, sizeof head); testIndex++) {
        frame.resize(head[1]);
        if (!readFully(TESTS, frame.data(), frame.size())) break;
        dprintf(2, "\x01%s %d\n", nonce, testIndex);
        phase = Phase::TESTING;
        runTest(head[0] != FRAME_TEST);
        phase = Phase::WAITING;
        // Few solutions delete their nodes, and the memory limit is meant for one test.
        if (keptBytes < 0) keptBytes = liveBytes;
        if (liveBytes > std::min(keptBytes + (32 << 20), 128LL << 20)) restart();
    }
    send("end", "");
    _exit(0);
}

template <class T> T readNumber() {
    T value;
    memcpy(&value, unread, sizeof value);
    unread += sizeof value;
    return value;
}

void putInts(const char* field, const std::vector<long long>& values) {
    out.append("\"").append(field).append("\":");
    write<List<Long>>(values);
}
}  // namespace

void start() {
    if (weighing) inputBytes = peakBytes = liveBytes, clearStack();
    runningSince = cpuNanos();
}

void stop(const void*) {
    nanos += cpuNanos() - runningSince;
    runningSince = 0;
}

int readCount() { return readNumber<int>(); }
long long readLong() { return readNumber<long long>(); }
double readDouble() { return readNumber<double>(); }
std::vector<int> readInts(int count) { return read<Int, int>(count); }
void rememberGiven() { remembersGiven = !weighing; }

std::vector<std::string> readStrings(int count) {
    std::vector<std::string> texts;
    size_t bytes = 0;
    for (int length : readInts(count)) texts.emplace_back(unread + bytes, length), bytes += length;
    unread += (bytes + 3) / 4 * 4;
    return texts;
}

std::vector<void*> readNodes(const Nodes& nodes, int count) {
    auto values = read<List<Int>, std::vector<int>>(count);
    auto links = read<List<Int>, std::vector<int>>(count);
    std::vector<void*> firsts;
    for (int i = 0; i < count; i++) {
        std::vector<void*> made;
        for (int value : values[i]) made.push_back(nodes.make(value));
        const int* link = links[i].data();
        for (void* node : made) {
            int degree = nodes.links ? nodes.links : *link++;
            for (int j = 0; j < degree; j++, link++) nodes.set(node, j, *link < 0 ? nullptr : made[*link]);
        }
        if (remembersGiven) given.insert(made.begin(), made.end());
        firsts.push_back(made.empty() ? nullptr : made[0]);
    }
    return firsts;
}

void doesNotFit(long long value, bool isSigned, int bits) {
    std::string type = isSigned ? "an int" : "a uint";
    if (bits != 32 || !isSigned) type += std::to_string(bits) + "_t";
    send("wrong", bits ? "the input " + std::to_string(value) + " doesn't fit in " + type + ": use long long"
                       : "the input doesn't fit in a char: use string");
    restart();
}

void open() {
    if (!weighing) out += '[';
}

void close() {
    if (!weighing && out.back() == ',') out.pop_back();
    put("]");
}

void put(std::string_view json) {
    if (!weighing) out.append(json) += ',';
}

void putInteger(long long value) {
    char digits[24];
    put({digits, size_t(std::to_chars(digits, digits + sizeof digits, value).ptr - digits)});
}

void putDouble(double value) {
    if (std::isnan(value)) return put("\"NaN\"");
    if (std::isinf(value)) return put(value > 0 ? "\"Infinity\"" : "\"-Infinity\"");
    char digits[32];
    put({digits, size_t(std::to_chars(digits, digits + sizeof digits, value).ptr - digits)});
}

void putString(std::string_view value) {
    if (weighing) return;
    out += '"';
    for (unsigned char c : value) {
        char escaped[8];
        if (c == '"' || c == '\\') out += '\\';
        if (c >= ' ') out += c;
        else out.append(escaped, snprintf(escaped, sizeof escaped, "\\u%04x", c));
    }
    put("\"");
}

// Reads only what the answer reaches: the submission may have deleted other nodes.
void putNodes(const Nodes& nodes, void* first) {
    if (!first || weighing) return put("[]");
    std::vector<void*> reached{first};
    std::unordered_map<void*, int> numbers{{nullptr, -1}, {first, 0}};
    std::vector<long long> values, links, ofInput;
    for (size_t i = 0; i < reached.size(); i++) {
        void* node = reached[i];
        values.push_back(nodes.value(node));
        if (given.count(node)) ofInput.push_back(i);
        int degree = nodes.degree(node);
        if (!nodes.links) links.push_back(degree);
        for (int j = 0; j < degree; j++) {
            auto [entry, isNew] = numbers.try_emplace(nodes.get(node, j), reached.size());
            if (isNew) reached.push_back(entry->first);
            links.push_back(entry->second);
        }
    }
    out += '{';
    putInts(nodes.name, values), putInts("links", links), putInts("given", ofInput);
    out.pop_back();
    put("}");
}

bool isFirstHalf() {
    if (weighing) return true;  // only that half is weighed
    int ends[2];
    pid_t first = pipe(ends) ? -1 : fork();
    if (first < 0) fail("it started too many processes");
    ::close(ends[first ? 1 : 0]);
    if (first == 0) return toSecondHalf = fdopen(ends[1], "w"), true;
    int length = 0, status = 0;
    bool isHanded = readFully(ends[0], &nanos, sizeof nanos) && readFully(ends[0], &length, sizeof length);
    frame.assign(sizeof length + length + 3, 0);
    memcpy(frame.data(), &length, sizeof length);
    isHanded = isHanded && readFully(ends[0], frame.data() + sizeof length, length);
    ::close(ends[0]);
    waitpid(first, &status, 0);
    if (WIFEXITED(status) && WEXITSTATUS(status) == HALF_REPORTED) restart();
    if (!isHanded) _exit(WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status));
    unread = frame.data();
    return false;
}

void handOver(const std::string& text) {
    if (weighing) return;
    flushPrints();
    int length = text.size();
    fwrite(&nanos, sizeof nanos, 1, toSecondHalf);
    fwrite(&length, sizeof length, 1, toSecondHalf);
    fwrite(text.data(), 1, length, toSecondHalf);
    _exit(fflush(toSecondHalf));
}
}  // namespace onsite

// Replaces the standard library's message, which quotes its own source.
void onsite_precondition_failed(const char* condition) noexcept {
    if (strstr(condition, "empty")) onsite::fail("the code reads or removes an element of an empty container");
    if (strstr(condition, "size()") || strstr(condition, "bounds")) onsite::fail("an index is out of bounds");
    onsite::fail("a standard library call violates its precondition", condition);
}

#if defined(_GLIBCXX_RELEASE) && _GLIBCXX_RELEASE >= 12
void std::__glibcxx_assert_fail(const char*, int, const char*, const char* condition) noexcept {
    if (!condition) abort();
    onsite_precondition_failed(condition);
}
#endif

#if defined(ONSITE_SANITIZED)
extern "C" {
const char* __asan_get_report_description();
void __ubsan_get_current_report_data(const char**, const char**, const char**, unsigned*, unsigned*, char**);

const char* __asan_default_options() {
    return "detect_leaks=0:alloc_dealloc_mismatch=0:detect_stack_use_after_return=0:symbolize=0:use_sigaltstack=0";
}

void __asan_on_error() {
    const char* kind = __asan_get_report_description();
    if (strstr(kind, "use-after-free")) onsite::fail("use after free: the code uses memory that was already freed");
    if (strstr(kind, "use-after")) onsite::fail("the code uses a local variable that no longer exists");
    if (strstr(kind, "double-free")) onsite::fail("the code frees the same memory twice");
    if (strstr(kind, "buffer-")) onsite::fail("an access is out of bounds");
    onsite::fail("the code misuses memory", kind);
}

void __ubsan_on_report() {
    const char *kind, *message, *file;
    unsigned line, column;
    char* address;
    __ubsan_get_current_report_data(&kind, &message, &file, &line, &column, &address);
    if (strncmp(file, "src/", 4)) line = onsite::currentLine(false);
    char sentence[256];
    snprintf(sentence, sizeof sentence, "%c%s", tolower(*message), message + 1);
    if (strstr(kind, "null")) onsite::fail("the code follows a null pointer", "", line);
    if (strstr(kind, "missing-return")) onsite::fail("a function ends without returning a value", "", line);
    if (!strstr(kind, "integer-overflow")) onsite::fail(sentence, "", line);
    if (!*onsite::overflow) strcpy(onsite::overflow, sentence), onsite::overflowLine = line;
}
}
#elif defined(__GLIBC__)
// Counts the heap. operator new calls these, too.
extern "C" {
void *__libc_malloc(size_t), *__libc_calloc(size_t, size_t), *__libc_realloc(void*, size_t), __libc_free(void*);

static void* counted(void* block) { return onsite::count(block, 1), block; }
void* malloc(size_t size) noexcept { return counted(__libc_malloc(size)); }
void* calloc(size_t count, size_t size) noexcept { return counted(__libc_calloc(count, size)); }
void* realloc(void* old, size_t size) noexcept { return onsite::count(old, -1), counted(__libc_realloc(old, size)); }
void free(void* block) noexcept { onsite::count(block, -1), __libc_free(block); }
}
#else
void* operator new(size_t size) {
    void* block = malloc(size ? size : 1);
    if (!block) throw std::bad_alloc();
    return onsite::count(block, 1), block;
}
void operator delete(void* block) noexcept { onsite::count(block, -1), free(block); }
#endif

// The tests run on a thread, because macOS limits the main thread's stack to 64 MiB.
int main() {
    using namespace onsite;
    phase = Phase::WAITING;
    void* guard = mmap(nullptr, STACK_GUARD_BYTES + STACK_BYTES, PROT_NONE, MAP_PRIVATE | MAP_ANON, -1, 0);
    stack = static_cast<char*>(guard) + STACK_GUARD_BYTES;
    pthread_attr_t attributes;
    pthread_attr_init(&attributes);
    pthread_t thread;
    bool failed = mprotect(stack, STACK_BYTES, PROT_READ | PROT_WRITE)
        || pthread_attr_setstack(&attributes, stack, STACK_BYTES)
        || pthread_create(&thread, &attributes, serve, nullptr);
    return failed || pthread_join(thread, nullptr);
}
