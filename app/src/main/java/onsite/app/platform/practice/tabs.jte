@param onsite.app.platform.web.PageLayout chrome
@param String current
!{var tabs = chrome.kinds().get();}
<nav class="subnav with-more" aria-label="Practice">
  <div>
    @template.platform.html.tab-links(tabs = tabs.shown(current), current = current)
  </div>
  @if(!tabs.folded(current).isEmpty())
    <details class="more">
      <summary>More</summary>
      <div>
        @template.platform.html.tab-links(tabs = tabs.folded(current), current = current)
      </div>
    </details>
  @endif
</nav>
