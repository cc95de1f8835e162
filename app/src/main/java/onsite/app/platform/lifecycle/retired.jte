@import onsite.app.platform.lifecycle.RetiredPages
@param java.util.List<RetiredPages.Link> links
@if(!links.isEmpty())
<aside aria-labelledby="retired-sessions">
  <div class="list-head"><h2 id="retired-sessions">From earlier versions</h2></div>
  <ul class="shortcuts">
    @for(var link : links)
    <li>
      <a href="${link.address()}">${link.title()}</a>
      <span><time datetime="${link.began().iso()}" title="${link.began().exact()}">${link.began().words()}</time></span>
    </li>
    @endfor
  </ul>
</aside>
@endif
