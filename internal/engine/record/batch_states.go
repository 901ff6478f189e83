package record

// States of batch operations and their items as the API names them.
const (
	BatchCreated     = "CREATED"
	BatchActive      = "ACTIVE"
	BatchSuspended   = "SUSPENDED"
	BatchCompleted   = "COMPLETED"
	BatchCanceled    = "CANCELED"
	BatchFailed      = "FAILED" // the search for items failed
	BatchItemFailed  = "FAILED"
	BatchItemSkipped = "SKIPPED"
)

// Types of batch operations as the API names them.
const (
	BatchCancel          = "CANCEL_PROCESS_INSTANCE"
	BatchSuspend         = "SUSPEND_PROCESS_INSTANCE"
	BatchResume          = "RESUME_PROCESS_INSTANCE"
	BatchResolve         = "RESOLVE_INCIDENT"
	BatchUpdateJobs      = "UPDATE_JOB"
	BatchMigrate         = "MIGRATE_PROCESS_INSTANCE"
	BatchModify          = "MODIFY_PROCESS_INSTANCE"
	BatchDelete          = "DELETE_PROCESS_INSTANCE"
	BatchDeleteDecisions = "DELETE_DECISION_INSTANCE"
)
