// Deployers write forms and task workers upload documents, but both are shown with the viewer's session. This file
// keeps them from acting as the console.
import { DocumentPreview, Html } from '@bpmn-io/form-js-viewer'
import type { Schemas } from '../../api/client'
import './untrusted.css'

// previewTypes are the media types that cannot run a script in the console's origin. SVG can.
const previewTypes = ['png', 'jpeg', 'gif', 'webp', 'avif', 'bmp']
  .map((format) => `image/${format}`)
  .concat('application/pdf')

// An object URL has the console's origin, and a new tab renders it by its type. form-js takes that type from the
// uploader and has no option to change it.
const createObjectURL = URL.createObjectURL
URL.createObjectURL = (source) =>
  createObjectURL(
    source instanceof Blob && !previewTypes.includes(source.type)
      ? source.slice(0, source.size, 'application/octet-stream')
      : source,
  )

// SafeDocumentPreview lists the documents that are neither raster images nor PDFs for download, without a preview.
function SafeDocumentPreview(props: Parameters<typeof DocumentPreview>[0]) {
  const field = DocumentPreview(props)
  const [, list] = field.props.children
  for (const item of list.props.children) {
    const reference: Schemas['DocumentReference'] | undefined = item?.props.documentMetadata
    if (reference && !previewTypes.includes(String(reference.metadata.contentType).toLowerCase()))
      item.props.documentMetadata = { ...reference, metadata: { fileName: reference.metadata.fileName } }
  }
  return field
}
SafeDocumentPreview.config = DocumentPreview.config

// forbiddenElements selects the elements that send requests or that are drawn above the whole page.
const forbiddenElements = 'form, dialog, select, [popover]'

// The element form-html shows its attribute "content" in a shadow root, so that its styles, labels and buttons cannot
// refer to the page. untrusted.css clips it to the area of its field.
customElements.define(
  'form-html',
  class extends HTMLElement {
    connectedCallback() {
      const scope = document.createElement('div')
      scope.className = this.parentElement!.className // form-js prefixes the selectors with a class of the field
      scope.innerHTML = this.getAttribute('content')!
      // An input named "remove" would hide the method of its form.
      for (const element of scope.querySelectorAll(forbiddenElements)) Element.prototype.remove.call(element)
      const root = this.shadowRoot ?? this.attachShadow({ mode: 'open' })
      root.replaceChildren(scope)
    }
  },
)

// ConfinedHtml moves the HTML of a field, from which form-js has removed all scripts, into a form-html element.
function ConfinedHtml(props: Parameters<typeof Html>[0]) {
  const field = Html(props)
  const host = document.createElement('form-html')
  host.setAttribute('content', field.props.dangerouslySetInnerHTML.__html)
  field.props.dangerouslySetInnerHTML = { __html: host.outerHTML }
  return field
}
ConfinedHtml.config = Html.config

function replaceFields(formFields: { register(type: string, component: unknown): void }) {
  for (const component of [SafeDocumentPreview, ConfinedHtml]) formFields.register(component.config.type, component)
}
replaceFields.$inject = ['formFields']

// untrustedContent is the form-js module that replaces the fields for HTML and documents.
export const untrustedContent = { __init__: [replaceFields] }
