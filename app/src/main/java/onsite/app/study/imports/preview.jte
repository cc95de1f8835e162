@param onsite.app.study.imports.ImportView view
@param onsite.app.study.importpreview.ImportPreview preview
@if(!preview.original().rows().isEmpty())
@template.study.imports.original(view = view, original = preview.original())
@endif
@if(!preview.losses().isEmpty() && !preview.original().isWhole())
<details open="${preview.losses().size() <= 20}">
  <summary>What Onsite will leave out (${preview.losses().size()})</summary>
  <ul class="plain-list">@for(var loss : preview.losses())<li>${loss}</li>@endfor</ul>
</details>
@endif
@if(!preview.items().isEmpty() && !preview.original().readsRows())
<details id="items" open="${preview.items().size() <= 20}">
  <summary>What you'll add</summary>
  <ul class="plain-list">
    @for(var item : preview.items())<li>${item.name()}</li>@endfor
  </ul>
</details>
@endif
@if(preview.amount().isPresent())
<div class="row"><button name="confirmed" class="primary big">Import ${preview.amount().get()}</button></div>
@endif
