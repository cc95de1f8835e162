@import onsite.app.platform.html.Icons
@param String title
@param String address
@param String time
@param boolean icon = false
<li>
  <div>
    @if(icon)${Icons.of("book-open")}@endif<a class="name" href="${address}">${title}</a>
    <small><a href="${address}?check" aria-label="I know this. ${title}">I know this</a></small>
    <span class="time">${time}</span>
  </div>
</li>
