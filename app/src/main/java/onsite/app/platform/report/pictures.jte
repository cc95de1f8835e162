<%-- page.js defines this element. --%>
@param String json
@if(!json.isEmpty())<example-pictures data-json="${json}"></example-pictures>@endif
