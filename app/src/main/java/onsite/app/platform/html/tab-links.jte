@param java.util.List<onsite.app.platform.html.Tab> tabs
@param String current
@for(var tab : tabs)
  <a href="${tab.address()}" aria-current="${tab.address().equals(current) ? "page" : null}">${tab.name()}</a>
@endfor
