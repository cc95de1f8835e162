@import onsite.app.platform.lifecycle.SessionStartView
@param SessionStartView<?> start
@if(!start.past().isEmpty())
<aside aria-labelledby="past">
  <div class="list-head"><h2 id="past">Look back</h2></div>
  <ul class="shortcuts">
    @for(var past : start.past())
    <li>
      <a href="${past.address()}">${past.summary()}</a>
      <span><time datetime="${past.at().iso()}" title="${past.at().exact()}">${past.at().words()}</time></span>
    </li>
    @endfor
  </ul>
</aside>
@endif
