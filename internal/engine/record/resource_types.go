package record

// Values of Resource.Type.
const (
	ResourceBPMN    = "bpmn"
	ResourceDMN     = "dmn"
	ResourceForm    = "form"
	ResourceGeneric = "generic"
)
