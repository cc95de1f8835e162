@param String label
@param java.util.List<onsite.app.platform.html.Tab> tabs
@param String current
<nav class="subnav" aria-label="${label}">
  @template.platform.html.tab-links(tabs = tabs, current = current)
</nav>
