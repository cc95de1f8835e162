@param java.util.Map<String, String> saved
@param java.util.List<String> names
@for(String name : names)<input type="hidden" name="${name}-was" value="${saved.getOrDefault(name, "")}">@endfor
