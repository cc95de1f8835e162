function isValid(s: string): boolean {
  let rest = [...s].filter((c) => "()[]{}".includes(c)).join("");
  while (rest.includes("()") || rest.includes("[]") || rest.includes("{}")) {
    rest = rest.replaceAll("()", "").replaceAll("[]", "").replaceAll("{}", "");
  }
  return rest === "";
}
