@param String title
@param gg.jte.Content content
@param String note = ""
@param String unit = ""
@param boolean open = false
@param String id = null
<details class="fold" id="${id}" open="${open}">
  <summary><h2 class="what">${title}</h2>@if(!note.isEmpty())<span class="much"
      id="${id == null ? null : id + "-note"}">${note}@if(!unit.isEmpty())<span class="unseen"> ${unit}</span>@endif</span>@endif</summary>
  ${content}
</details>
