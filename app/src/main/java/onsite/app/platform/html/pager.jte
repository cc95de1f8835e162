@param onsite.app.platform.html.Page.Links links
@param String name
@if(!links.isEmpty())
<nav class="row pager" aria-label="Pages: ${name}">
  @if(links.first().isPresent())
  <a href="${links.first().get()}">First</a>
  @endif
  @if(links.previous().isPresent())
  <a class="button" rel="prev" href="${links.previous().get()}">Previous</a>
  @endif
  @if(!links.position().isEmpty())
  <div class="muted" aria-current="page">${links.position()}</div>
  @endif
  @if(links.next().isPresent())
  <a class="button" rel="next" href="${links.next().get()}">Next</a>
  @endif
  @if(links.last().isPresent())
  <a href="${links.last().get()}">Last</a>
  @endif
</nav>
@endif
