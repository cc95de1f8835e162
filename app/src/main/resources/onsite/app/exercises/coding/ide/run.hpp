// Runs your solution on examples.json, to which you can add your own. For a verdict, use onsite judge.
#pragma once
#include <filesystem>
#include <fstream>

#include "given.hpp"

namespace examples {
struct Json {
    char kind = 0;  // the first character of a list, an object or a string
    std::string text = "null";
    std::vector<Json> items = {};  // an object has its names and values in turn

    bool isNull() const { return !kind && text == "null"; }
    const Json& operator[](const std::string& name) const {
        static const Json missing;
        for (size_t i = 0; kind == '{' && i < items.size(); i += 2) {
            if (items[i].text == name) return items[i + 1];
        }
        return missing;
    }
};

inline Json parse(std::istream& in) {
    char c;
    if (!(in >> c)) throw std::runtime_error("examples.json is missing, or ends too early.");
    if (c == ',' || c == ':') return parse(in);
    Json value{c, ""};
    if (c == '[' || c == '{') {
        while ((in >> std::ws).peek() != (c == '[' ? ']' : '}')) value.items.push_back(parse(in));
        in.get();
    } else if (c == '"') {
        while (in.get(c) && c != '"') {
            if (c == '\\' && in.get(c)) c = c == 'n' ? '\n' : c == 't' ? '\t' : c == 'r' ? '\r' : c;
            value.text += c;
        }
    } else {
        for (value = {0, {c}}; !std::strchr(",]} \r\n\t", in.peek()) && in.get(c);) value.text += c;
    }
    return value;
}

inline std::string show(const Json& value) {
    std::ostringstream out;
    if (!value.kind) return value.text;
    if (value.kind == '"') return out << std::quoted(value.text), out.str();
    for (size_t i = 0; i < value.items.size(); i++) {
        out << (i == 0 ? "" : value.kind == '{' && i % 2 ? ":" : ",") << show(value.items[i]);
    }
    return value.kind + out.str() + (value.kind == '[' ? "]" : "}");
}

template <class N> constexpr bool isGraph = requires(N* node) { node->neighbors; };
template <class N> constexpr bool isTree = requires(N* node) { node->left; };
template <class N> constexpr bool hasRandom = requires(N* node) { node->random; };

template <class N> std::vector<N*> links(N* node) {
    if constexpr (isGraph<N>) return node->neighbors;
    else if constexpr (isTree<N>) return {node->left, node->right};
    else return {node->next};
}

template <class N> int indexOf(const std::vector<N*>& nodes, N* node) {
    auto found = std::find(nodes.begin(), nodes.end(), node);
    return found == nodes.end() ? -1 : found - nodes.begin();
}

// Each node once, in breadth-first order.
template <class N> std::vector<N*> reachable(N* first) {
    std::vector<N*> nodes(first ? 1 : 0, first);
    for (size_t i = 0; i < nodes.size(); i++) {
        for (N* link : examples::links(nodes[i])) {
            if (link && examples::indexOf(nodes, link) < 0) nodes.push_back(link);
        }
    }
    return nodes;
}

template <class N> N* decodeNodes(const Json& value) {
    const auto& items = value.kind == '{' ? value["values"].items : value.items;
    std::vector<N*> nodes;
    for (const Json& item : items) {
        if (item.isNull()) nodes.push_back(nullptr);
        else nodes.push_back(new N(isGraph<N> ? nodes.size() : std::stoi((item.kind ? item.items[0] : item).text)));
    }
    auto at = [&](size_t i) { return i < nodes.size() ? nodes[i] : nullptr; };
    auto named = [&](const Json& index) { return index.isNull() ? nullptr : at(std::stoi(index.text)); };
    size_t child = 1;
    for (size_t i = 0; i < nodes.size(); i++) {
        if constexpr (isGraph<N>) {
            for (const Json& index : items[i].items) nodes[i]->neighbors.push_back(named(index));
        } else if constexpr (isTree<N>) {
            if (nodes[i]) nodes[i]->left = at(child++), nodes[i]->right = at(child++);
        } else {
            nodes[i]->next = i + 1 < nodes.size() ? at(i + 1) : named(value["cycle"]);
            if constexpr (hasRandom<N>) nodes[i]->random = named(items[i].items[1]);
        }
    }
    return at(0);
}

template <class T> T decode(const Json& value) {
    if constexpr (std::is_same_v<T, std::string>) return value.text;
    else if constexpr (std::is_same_v<T, std::vector<char>>) return T(value.text.begin(), value.text.end());
    else if constexpr (std::is_same_v<T, bool>) return value.text == "true";
    else if constexpr (std::is_integral_v<T>) return std::stoll(value.text);
    else if constexpr (std::is_floating_point_v<T>) return std::stod(value.text);
    else if constexpr (std::is_pointer_v<T>) return decodeNodes<std::remove_pointer_t<T>>(value);
    else {
        T items;
        for (const Json& item : value.items) items.push_back(decode<typename T::value_type>(item));
        return items;
    }
}

template <class T> Json encode(const T& value) {
    Json all{'['};
    if constexpr (std::is_convertible_v<T, std::string>) {
        return {'"', value};
    } else if constexpr (std::is_arithmetic_v<T>) {
        std::ostringstream out;
        out << std::boolalpha << std::setprecision(15) << value;
        return {0, out.str()};
    } else if constexpr (!std::is_pointer_v<T>) {
        for (const typename T::value_type& item : value) all.items.push_back(examples::encode(item));
    } else if (value) {
        using N = std::remove_pointer_t<T>;
        auto nodes = examples::reachable(value);
        auto val = [](N* node) { return node ? encode(node->val) : Json{}; };
        if constexpr (isGraph<N>) {
            std::sort(nodes.begin(), nodes.end(), [](N* a, N* b) { return a->val < b->val; });
            for (N* node : nodes) {
                all.items.push_back({'['});
                for (N* link : node->neighbors) all.items.back().items.push_back(val(link));
            }
        } else if constexpr (isTree<N>) {
            all.items.push_back(val(value));
            for (N* node : nodes) all.items.insert(all.items.end(), {val(node->left), val(node->right)});
            while (all.items.back().isNull()) all.items.pop_back();
        } else {
            auto index = [&](N* node) { return node ? encode(examples::indexOf(nodes, node)) : Json{}; };
            for (N* node : nodes) {
                if constexpr (hasRandom<N>) all.items.push_back({'[', "", {val(node), index(node->random)}});
                else all.items.push_back(val(node));
            }
            if (N* after = nodes.back()->next) return {'{', "", {{'"', "values"}, all, {'"', "cycle"}, index(after)}};
        }
    }
    return all;
}

inline const Json problem = [] {
    std::ifstream file(std::filesystem::path(__FILE__).replace_filename("examples.json"));
    return parse(file);
}();

// Never freed: as in the judge, a class may keep references to the arguments of earlier calls.
template <class... T> std::tuple<T...>& decodeAll(const std::vector<Json>& values) {
    [[maybe_unused]] size_t i = 0;
    return *new std::tuple<T...>{decode<T>(values.at(i++))...};
}

// Calls a method whose parameters have the types T, and returns the answer, wherever the problem has it.
template <class... T> Json call(const std::vector<Json>& values, auto method) {
    const std::string answer = problem["answer"].text;
    const int position = std::stoi(problem["argument"].text);
    auto& arguments = decodeAll<T...>(values);
    auto forEach = [&](auto visit) {
        [[maybe_unused]] int i = 0;
        std::apply([&](auto&... each) { (visit(each, i++ == position), ...); }, arguments);
    };
    std::vector<void*> given;
    forEach([&]<class A>(A& each, bool isNamed) {
        if constexpr (std::is_pointer_v<A>) {
            if (isNamed) for (A node : examples::reachable(each)) given.push_back(node);
        }
    });
    forEach([&]<class A>(A& each, bool) {
        if constexpr (std::is_pointer_v<A>) {
            for (void* node : given) if (answer == "NodeOf" && each && A(node)->val == each->val) each = A(node);
        }
    });
    Json result;
    if constexpr (std::is_void_v<decltype(std::apply(method, arguments))>) {
        std::apply(method, arguments);
    } else {
        auto returned = std::apply(method, arguments);
        result = examples::encode(returned);
        if constexpr (std::is_pointer_v<decltype(returned)>) {
            for (void* node : examples::reachable(returned)) {
                if (answer == "Copy" && indexOf(given, node) >= 0) return {'"', "nodes of the input, not a copy"};
            }
        }
    }
    if (answer != "Argument" && answer != "Prefix") return result;
    Json changed;
    forEach([&](auto& each, bool isNamed) { if (isNamed) changed = examples::encode(each); });
    if (answer == "Prefix") {
        if (std::stoull(result.text) > changed.items.size()) return {'"', "a length of " + result.text};
        changed.items.resize(std::stoull(result.text));
    }
    return changed;
}

// T are the types of the constructor's parameters.
template <class Target, class... T> void run(auto dispatch) {
    auto create = [](const std::vector<Json>& values) {
        auto& arguments = decodeAll<T...>(values);
        return std::apply([](auto&... each) { return std::make_unique<Target>(each...); }, arguments);
    };
    int number = 0;
    for (const Json& example : problem["examples"].items) {
        std::cout << "Example " << ++number << ": " << show(example["input"]) << std::endl;
        const auto& input = example["input"].items;
        Json result{'['};
        if (problem["answer"].text == "Calls") {
            auto target = create(input[0].items);
            for (size_t i = 1; i < input.size(); i++) {
                const auto& call = input[i].items;
                result.items.push_back(dispatch(*target, call[0].text, std::vector<Json>(call.begin() + 1, call.end())));
            }
        } else {
            result = dispatch(*create({}), problem["function"].text, input);
            if (problem["answer"].text == "RoundTrip") {
                result = dispatch(*create({}), problem["back"].text, std::vector<Json>(1, result));
            }
        }
        std::string expected = show(example["expected"]), yours = show(result);
        bool differs = problem["exact"].text == "true" && yours != expected;
        std::cout << "  expected  " << expected << "\n  yours     " << yours << (differs ? "    (differs)\n" : "\n");
    }
    std::cout << problem["note"].text << std::endl;
}
}  // namespace examples
