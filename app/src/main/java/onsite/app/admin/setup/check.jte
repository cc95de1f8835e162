@param boolean works
@param String name
@param String state
@param java.util.List<String> remarks
@param String id = null
<li id="${id}">
  <div>
    <span class="verdict ${works ? "v-ac" : "v-wa"}">${onsite.app.platform.html.Icons.of(works ? "circle-check" : "circle-x")}</span><span class="name">${name}</span>
    <span class="time">${state}</span>
  </div>
  @for(String remark : remarks)<p class="notice ${works ? "warn" : "bad"}">${remark}</p>@endfor
</li>
