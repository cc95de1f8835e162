@param java.util.List<onsite.app.group.sharing.Inbox.Item> items
<ul class="inbox">
  @for(var item : items)
  <li>
    <p><a href="${item.address()}">${item.title()}</a> <small>${item.note()}.</small></p>
    @if(item.unread())<a class="button" href="${item.address()}" aria-label="Read: ${item.title()}, ${item.note()}">Read</a>@endif
  </li>
  @endfor
</ul>
