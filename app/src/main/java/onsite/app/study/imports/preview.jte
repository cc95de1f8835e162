@param onsite.app.study.importpreview.ImportPreview preview
@if(!preview.losses().isEmpty())
<details open="${preview.losses().size() <= 20}">
  <summary>What Onsite will leave out (${preview.losses().size()})</summary>
  <ul class="plain-list">@for(var loss : preview.losses())<li>${loss}</li>@endfor</ul>
</details>
@endif
@if(!preview.items().isEmpty())
<details id="items" open="${preview.items().size() <= 20}">
  <summary>What you'll add</summary>
  <ul class="plain-list">
    @for(int i = 0; i < preview.items().size(); i++)
    !{var item = preview.items().get(i);}
    @if(item.key().isEmpty())
    <li>${item.name()}</li>
    @else
    <li class="choices">
      <label>
        <input type="checkbox" id="item-${i}" data-key="${item.key()}" checked="${!item.skipped()}">
        <span><b>${item.name()}</b> · ${item.detail()}</span>
      </label>
    </li>
    @endif
    @endfor
  </ul>
</details>
@endif
@if(preview.amount().isPresent())
<div class="row"><button name="confirmed" class="primary big">Import ${preview.amount().get()}</button></div>
@endif
