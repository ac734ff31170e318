/** The types of the other groups, written by `node generate/main.ts`; schema.ts says how to read it. */

export const otherTypes: string = `
admissionregistration.v1.AuditAnnotation 1:key:string 2:valueExpression:string
admissionregistration.v1.ExpressionWarning 2:fieldRef:string 3:warning:string
admissionregistration.v1.MatchCondition 1:name:string 2:expression:string
admissionregistration.v1.MatchResources atomic 1:namespaceSelector:*meta.LabelSelector 2:objectSelector:*meta.LabelSelector 3:resourceRules:?[admissionregistration.v1.NamedRuleWithOperations] 4:excludeResourceRules:?[admissionregistration.v1.NamedRuleWithOperations] 7:matchPolicy:*string
admissionregistration.v1.MutatingWebhook 1:name:string 2:clientConfig:admissionregistration.v1.WebhookClientConfig 3:rules:?[admissionregistration.v1.RuleWithOperations] 4:failurePolicy:*string 9:matchPolicy:*string 5:namespaceSelector:*meta.LabelSelector 11:objectSelector:*meta.LabelSelector 6:sideEffects:*string 7:timeoutSeconds:*int32 8:admissionReviewVersions:[string] 10:reinvocationPolicy:*string 12:matchConditions:?[admissionregistration.v1.MatchCondition]:name:name
admissionregistration.v1.MutatingWebhookConfiguration 1:metadata:?meta.ObjectMeta 2:webhooks:?[admissionregistration.v1.MutatingWebhook]:name:name
admissionregistration.v1.NamedRuleWithOperations atomic 1:resourceNames:?[string] 2::admissionregistration.v1.RuleWithOperations
admissionregistration.v1.ParamKind atomic 1:apiVersion:?string 2:kind:?string
admissionregistration.v1.ParamRef atomic 1:name:?string 2:namespace:?string 3:selector:*meta.LabelSelector 4:parameterNotFoundAction:*string
admissionregistration.v1.Rule 1:apiGroups:?[string] 2:apiVersions:?[string] 3:resources:?[string] 4:scope:*string
admissionregistration.v1.RuleWithOperations 1:operations:?[string] 2::admissionregistration.v1.Rule
admissionregistration.v1.ServiceReference 1:namespace:string 2:name:string 3:path:*string 4:port:*int32
admissionregistration.v1.TypeChecking 1:expressionWarnings:?[admissionregistration.v1.ExpressionWarning]
admissionregistration.v1.ValidatingAdmissionPolicy 1:metadata:?meta.ObjectMeta 2:spec:?admissionregistration.v1.ValidatingAdmissionPolicySpec 3:status:?admissionregistration.v1.ValidatingAdmissionPolicyStatus
admissionregistration.v1.ValidatingAdmissionPolicyBinding 1:metadata:?meta.ObjectMeta 2:spec:?admissionregistration.v1.ValidatingAdmissionPolicyBindingSpec
admissionregistration.v1.ValidatingAdmissionPolicyBindingSpec 1:policyName:?string 2:paramRef:*admissionregistration.v1.ParamRef 3:matchResources:*admissionregistration.v1.MatchResources 4:validationActions:?[string]::set
admissionregistration.v1.ValidatingAdmissionPolicySpec 1:paramKind:*admissionregistration.v1.ParamKind 2:matchConstraints:*admissionregistration.v1.MatchResources 3:validations:?[admissionregistration.v1.Validation] 4:failurePolicy:*string 5:auditAnnotations:?[admissionregistration.v1.AuditAnnotation] 6:matchConditions:?[admissionregistration.v1.MatchCondition]:name:name 7:variables:?[admissionregistration.v1.Variable]:name:name
admissionregistration.v1.ValidatingAdmissionPolicyStatus 1:observedGeneration:?int64 2:typeChecking:*admissionregistration.v1.TypeChecking 3:conditions:?[meta.Condition]::type
admissionregistration.v1.ValidatingWebhook 1:name:string 2:clientConfig:admissionregistration.v1.WebhookClientConfig 3:rules:?[admissionregistration.v1.RuleWithOperations] 4:failurePolicy:*string 9:matchPolicy:*string 5:namespaceSelector:*meta.LabelSelector 10:objectSelector:*meta.LabelSelector 6:sideEffects:*string 7:timeoutSeconds:*int32 8:admissionReviewVersions:[string] 11:matchConditions:?[admissionregistration.v1.MatchCondition]:name:name
admissionregistration.v1.ValidatingWebhookConfiguration 1:metadata:?meta.ObjectMeta 2:webhooks:?[admissionregistration.v1.ValidatingWebhook]:name:name
admissionregistration.v1.Validation 1:expression:string 2:message:?string 3:reason:*string 4:messageExpression:?string
admissionregistration.v1.Variable atomic 1:name:string 2:expression:string
admissionregistration.v1.WebhookClientConfig 3:url:*string 1:service:*admissionregistration.v1.ServiceReference 2:caBundle:?bytes
apps.v1.ControllerRevision 1:metadata:?meta.ObjectMeta 2:data:?raw 3:revision:int64
apps.v1.DaemonSet 1:metadata:?meta.ObjectMeta 2:spec:?apps.v1.DaemonSetSpec 3:status:?apps.v1.DaemonSetStatus
apps.v1.DaemonSetCondition 1:type:string 2:status:string 3:lastTransitionTime:?time 4:reason:?string 5:message:?string
apps.v1.DaemonSetSpec 1:selector:*meta.LabelSelector 2:template:core.v1.PodTemplateSpec 3:updateStrategy:?apps.v1.DaemonSetUpdateStrategy 4:minReadySeconds:?int32 6:revisionHistoryLimit:*int32
apps.v1.DaemonSetStatus 1:currentNumberScheduled:int32 2:numberMisscheduled:int32 3:desiredNumberScheduled:int32 4:numberReady:int32 5:observedGeneration:?int64 6:updatedNumberScheduled:?int32 7:numberAvailable:?int32 8:numberUnavailable:?int32 9:collisionCount:*int32 10:conditions:?[apps.v1.DaemonSetCondition]:type:type
apps.v1.DaemonSetUpdateStrategy 1:type:?string 2:rollingUpdate:*apps.v1.RollingUpdateDaemonSet
apps.v1.Deployment 1:metadata:?meta.ObjectMeta 2:spec:?apps.v1.DeploymentSpec 3:status:?apps.v1.DeploymentStatus
apps.v1.DeploymentCondition 1:type:string 2:status:string 6:lastUpdateTime:?time 7:lastTransitionTime:?time 4:reason:?string 5:message:?string
apps.v1.DeploymentSpec 1:replicas:*int32 2:selector:*meta.LabelSelector 3:template:core.v1.PodTemplateSpec 4:strategy:?apps.v1.DeploymentStrategy 5:minReadySeconds:?int32 6:revisionHistoryLimit:*int32 7:paused:?bool 9:progressDeadlineSeconds:*int32
apps.v1.DeploymentStatus 1:observedGeneration:?int64 2:replicas:?int32 3:updatedReplicas:?int32 7:readyReplicas:?int32 4:availableReplicas:?int32 5:unavailableReplicas:?int32 9:terminatingReplicas:*int32 6:conditions:?[apps.v1.DeploymentCondition]:type:type 8:collisionCount:*int32
apps.v1.DeploymentStrategy 1:type:?string 2:rollingUpdate:*apps.v1.RollingUpdateDeployment
apps.v1.ReplicaSet 1:metadata:?meta.ObjectMeta 2:spec:?apps.v1.ReplicaSetSpec 3:status:?apps.v1.ReplicaSetStatus
apps.v1.ReplicaSetCondition 1:type:string 2:status:string 3:lastTransitionTime:?time 4:reason:?string 5:message:?string
apps.v1.ReplicaSetSpec 1:replicas:*int32 4:minReadySeconds:?int32 2:selector:*meta.LabelSelector 3:template:?core.v1.PodTemplateSpec
apps.v1.ReplicaSetStatus 1:replicas:int32 2:fullyLabeledReplicas:?int32 4:readyReplicas:?int32 5:availableReplicas:?int32 7:terminatingReplicas:*int32 3:observedGeneration:?int64 6:conditions:?[apps.v1.ReplicaSetCondition]:type:type
apps.v1.RollingUpdateDaemonSet 1:maxUnavailable:*intOrString 2:maxSurge:*intOrString
apps.v1.RollingUpdateDeployment 1:maxUnavailable:*intOrString 2:maxSurge:*intOrString
apps.v1.RollingUpdateStatefulSetStrategy 1:partition:*int32 2:maxUnavailable:*intOrString
apps.v1.StatefulSet 1:metadata:?meta.ObjectMeta 2:spec:?apps.v1.StatefulSetSpec 3:status:?apps.v1.StatefulSetStatus
apps.v1.StatefulSetCondition 1:type:string 2:status:string 3:lastTransitionTime:?time 4:reason:?string 5:message:?string
apps.v1.StatefulSetOrdinals 1:start:int32
apps.v1.StatefulSetPersistentVolumeClaimRetentionPolicy 1:whenDeleted:?string 2:whenScaled:?string
apps.v1.StatefulSetSpec 1:replicas:*int32 2:selector:*meta.LabelSelector 3:template:core.v1.PodTemplateSpec 4:volumeClaimTemplates:?[core.v1.PersistentVolumeClaim] 5:serviceName:string 6:podManagementPolicy:?string 7:updateStrategy:?apps.v1.StatefulSetUpdateStrategy 8:revisionHistoryLimit:*int32 9:minReadySeconds:?int32 10:persistentVolumeClaimRetentionPolicy:*apps.v1.StatefulSetPersistentVolumeClaimRetentionPolicy 11:ordinals:*apps.v1.StatefulSetOrdinals
apps.v1.StatefulSetStatus 1:observedGeneration:?int64 2:replicas:int32 3:readyReplicas:?int32 4:currentReplicas:?int32 5:updatedReplicas:?int32 6:currentRevision:?string 7:updateRevision:?string 9:collisionCount:*int32 10:conditions:?[apps.v1.StatefulSetCondition]:type:type 11:availableReplicas:int32
apps.v1.StatefulSetUpdateStrategy 1:type:?string 2:rollingUpdate:*apps.v1.RollingUpdateStatefulSetStrategy
authentication.v1.SelfSubjectReview 1:metadata:?meta.ObjectMeta 2:status:?authentication.v1.SelfSubjectReviewStatus
authentication.v1.SelfSubjectReviewStatus 1:userInfo:?authentication.v1.UserInfo
authentication.v1.TokenReview 1:metadata:?meta.ObjectMeta 2:spec:authentication.v1.TokenReviewSpec 3:status:?authentication.v1.TokenReviewStatus
authentication.v1.TokenReviewSpec 1:token:?string 2:audiences:?[string]
authentication.v1.TokenReviewStatus 1:authenticated:?bool 2:user:?authentication.v1.UserInfo 4:audiences:?[string] 3:error:?string
authentication.v1.UserInfo 1:username:?string 2:uid:?string 3:groups:?[string] 4:extra:?{[string]}
authorization.v1.FieldSelectorAttributes 1:rawSelector:?string 2:requirements:?[meta.FieldSelectorRequirement]
authorization.v1.LabelSelectorAttributes 1:rawSelector:?string 2:requirements:?[meta.LabelSelectorRequirement]
authorization.v1.LocalSubjectAccessReview 1:metadata:?meta.ObjectMeta 2:spec:authorization.v1.SubjectAccessReviewSpec 3:status:?authorization.v1.SubjectAccessReviewStatus
authorization.v1.NonResourceAttributes 1:path:?string 2:verb:?string
authorization.v1.NonResourceRule 1:verbs:[string] 2:nonResourceURLs:?[string]
authorization.v1.ResourceAttributes 1:namespace:?string 2:verb:?string 3:group:?string 4:version:?string 5:resource:?string 6:subresource:?string 7:name:?string 8:fieldSelector:*authorization.v1.FieldSelectorAttributes 9:labelSelector:*authorization.v1.LabelSelectorAttributes
authorization.v1.ResourceRule 1:verbs:[string] 2:apiGroups:?[string] 3:resources:?[string] 4:resourceNames:?[string]
authorization.v1.SelfSubjectAccessReview 1:metadata:?meta.ObjectMeta 2:spec:authorization.v1.SelfSubjectAccessReviewSpec 3:status:?authorization.v1.SubjectAccessReviewStatus
authorization.v1.SelfSubjectAccessReviewSpec 1:resourceAttributes:*authorization.v1.ResourceAttributes 2:nonResourceAttributes:*authorization.v1.NonResourceAttributes
authorization.v1.SelfSubjectRulesReview 1:metadata:?meta.ObjectMeta 2:spec:authorization.v1.SelfSubjectRulesReviewSpec 3:status:?authorization.v1.SubjectRulesReviewStatus
authorization.v1.SelfSubjectRulesReviewSpec 1:namespace:?string
authorization.v1.SubjectAccessReview 1:metadata:?meta.ObjectMeta 2:spec:authorization.v1.SubjectAccessReviewSpec 3:status:?authorization.v1.SubjectAccessReviewStatus
authorization.v1.SubjectAccessReviewSpec 1:resourceAttributes:*authorization.v1.ResourceAttributes 2:nonResourceAttributes:*authorization.v1.NonResourceAttributes 3:user:?string 4:groups:?[string] 5:extra:?{[string]} 6:uid:?string
authorization.v1.SubjectAccessReviewStatus 1:allowed:bool 4:denied:?bool 2:reason:?string 3:evaluationError:?string
authorization.v1.SubjectRulesReviewStatus 1:resourceRules:[authorization.v1.ResourceRule] 2:nonResourceRules:[authorization.v1.NonResourceRule] 3:incomplete:bool 4:evaluationError:?string
autoscaling.v1.CrossVersionObjectReference atomic 1:kind:string 2:name:string 3:apiVersion:?string
autoscaling.v1.HorizontalPodAutoscaler 1:metadata:?meta.ObjectMeta 2:spec:?autoscaling.v1.HorizontalPodAutoscalerSpec 3:status:?autoscaling.v1.HorizontalPodAutoscalerStatus
autoscaling.v1.HorizontalPodAutoscalerSpec 1:scaleTargetRef:autoscaling.v1.CrossVersionObjectReference 2:minReplicas:*int32 3:maxReplicas:int32 4:targetCPUUtilizationPercentage:*int32
autoscaling.v1.HorizontalPodAutoscalerStatus 1:observedGeneration:*int64 2:lastScaleTime:*time 3:currentReplicas:int32 4:desiredReplicas:int32 5:currentCPUUtilizationPercentage:*int32
autoscaling.v1.Scale 1:metadata:?meta.ObjectMeta 2:spec:?autoscaling.v1.ScaleSpec 3:status:?autoscaling.v1.ScaleStatus
autoscaling.v1.ScaleSpec 1:replicas:?int32
autoscaling.v1.ScaleStatus 1:replicas:int32 2:selector:?string
autoscaling.v2.ContainerResourceMetricSource 1:name:string 2:target:autoscaling.v2.MetricTarget 3:container:string
autoscaling.v2.ContainerResourceMetricStatus 1:name:string 2:current:autoscaling.v2.MetricValueStatus 3:container:string
autoscaling.v2.CrossVersionObjectReference 1:kind:string 2:name:string 3:apiVersion:?string
autoscaling.v2.ExternalMetricSource 1:metric:autoscaling.v2.MetricIdentifier 2:target:autoscaling.v2.MetricTarget
autoscaling.v2.ExternalMetricStatus 1:metric:autoscaling.v2.MetricIdentifier 2:current:autoscaling.v2.MetricValueStatus
autoscaling.v2.HPAScalingPolicy 1:type:string 2:value:int32 3:periodSeconds:int32
autoscaling.v2.HPAScalingRules 3:stabilizationWindowSeconds:*int32 1:selectPolicy:*string 2:policies:?[autoscaling.v2.HPAScalingPolicy] 4:tolerance:*quantity
autoscaling.v2.HorizontalPodAutoscaler 1:metadata:?meta.ObjectMeta 2:spec:?autoscaling.v2.HorizontalPodAutoscalerSpec 3:status:?autoscaling.v2.HorizontalPodAutoscalerStatus
autoscaling.v2.HorizontalPodAutoscalerBehavior 1:scaleUp:*autoscaling.v2.HPAScalingRules 2:scaleDown:*autoscaling.v2.HPAScalingRules
autoscaling.v2.HorizontalPodAutoscalerCondition 1:type:string 2:status:string 3:lastTransitionTime:?time 4:reason:?string 5:message:?string
autoscaling.v2.HorizontalPodAutoscalerSpec 1:scaleTargetRef:autoscaling.v2.CrossVersionObjectReference 2:minReplicas:*int32 3:maxReplicas:int32 4:metrics:?[autoscaling.v2.MetricSpec] 5:behavior:*autoscaling.v2.HorizontalPodAutoscalerBehavior
autoscaling.v2.HorizontalPodAutoscalerStatus 1:observedGeneration:*int64 2:lastScaleTime:*time 3:currentReplicas:?int32 4:desiredReplicas:int32 5:currentMetrics:[autoscaling.v2.MetricStatus] 6:conditions:?[autoscaling.v2.HorizontalPodAutoscalerCondition]:type:type
autoscaling.v2.MetricIdentifier 1:name:string 2:selector:*meta.LabelSelector
autoscaling.v2.MetricSpec 1:type:string 2:object:*autoscaling.v2.ObjectMetricSource 3:pods:*autoscaling.v2.PodsMetricSource 4:resource:*autoscaling.v2.ResourceMetricSource 7:containerResource:*autoscaling.v2.ContainerResourceMetricSource 5:external:*autoscaling.v2.ExternalMetricSource
autoscaling.v2.MetricStatus 1:type:string 2:object:*autoscaling.v2.ObjectMetricStatus 3:pods:*autoscaling.v2.PodsMetricStatus 4:resource:*autoscaling.v2.ResourceMetricStatus 7:containerResource:*autoscaling.v2.ContainerResourceMetricStatus 5:external:*autoscaling.v2.ExternalMetricStatus
autoscaling.v2.MetricTarget 1:type:string 2:value:*quantity 3:averageValue:*quantity 4:averageUtilization:*int32
autoscaling.v2.MetricValueStatus 1:value:*quantity 2:averageValue:*quantity 3:averageUtilization:*int32
autoscaling.v2.ObjectMetricSource 1:describedObject:autoscaling.v2.CrossVersionObjectReference 2:target:autoscaling.v2.MetricTarget 3:metric:autoscaling.v2.MetricIdentifier
autoscaling.v2.ObjectMetricStatus 1:metric:autoscaling.v2.MetricIdentifier 2:current:autoscaling.v2.MetricValueStatus 3:describedObject:autoscaling.v2.CrossVersionObjectReference
autoscaling.v2.PodsMetricSource 1:metric:autoscaling.v2.MetricIdentifier 2:target:autoscaling.v2.MetricTarget
autoscaling.v2.PodsMetricStatus 1:metric:autoscaling.v2.MetricIdentifier 2:current:autoscaling.v2.MetricValueStatus
autoscaling.v2.ResourceMetricSource 1:name:string 2:target:autoscaling.v2.MetricTarget
autoscaling.v2.ResourceMetricStatus 1:name:string 2:current:autoscaling.v2.MetricValueStatus
batch.v1.CronJob 1:metadata:?meta.ObjectMeta 2:spec:?batch.v1.CronJobSpec 3:status:?batch.v1.CronJobStatus
batch.v1.CronJobSpec 1:schedule:string 8:timeZone:*string 2:startingDeadlineSeconds:*int64 3:concurrencyPolicy:?string 4:suspend:*bool 5:jobTemplate:batch.v1.JobTemplateSpec 6:successfulJobsHistoryLimit:*int32 7:failedJobsHistoryLimit:*int32
batch.v1.CronJobStatus 1:active:?[core.v1.ObjectReference] 4:lastScheduleTime:*time 5:lastSuccessfulTime:*time
batch.v1.Job 1:metadata:?meta.ObjectMeta 2:spec:?batch.v1.JobSpec 3:status:?batch.v1.JobStatus
batch.v1.JobCondition 1:type:string 2:status:string 3:lastProbeTime:?time 4:lastTransitionTime:?time 5:reason:?string 6:message:?string
batch.v1.JobSpec 1:parallelism:*int32 2:completions:*int32 3:activeDeadlineSeconds:*int64 11:podFailurePolicy:*batch.v1.PodFailurePolicy 16:successPolicy:*batch.v1.SuccessPolicy 7:backoffLimit:*int32 12:backoffLimitPerIndex:*int32 13:maxFailedIndexes:*int32 4:selector:*meta.LabelSelector 5:manualSelector:*bool 6:template:core.v1.PodTemplateSpec 8:ttlSecondsAfterFinished:*int32 9:completionMode:*string 10:suspend:*bool 14:podReplacementPolicy:*string 15:managedBy:*string
batch.v1.JobStatus 1:conditions:?[batch.v1.JobCondition]:type 2:startTime:*time 3:completionTime:*time 4:active:?int32 5:succeeded:?int32 6:failed:?int32 11:terminating:*int32 7:completedIndexes:?string 10:failedIndexes:*string 8:uncountedTerminatedPods:*batch.v1.UncountedTerminatedPods 9:ready:*int32
batch.v1.JobTemplateSpec 1:metadata:?meta.ObjectMeta 2:spec:?batch.v1.JobSpec
batch.v1.PodFailurePolicy 1:rules:[batch.v1.PodFailurePolicyRule]
batch.v1.PodFailurePolicyOnExitCodesRequirement 1:containerName:*string 2:operator:string 3:values:[int32]::set
batch.v1.PodFailurePolicyOnPodConditionsPattern 1:type:string 2:status:string
batch.v1.PodFailurePolicyRule 1:action:string 2:onExitCodes:*batch.v1.PodFailurePolicyOnExitCodesRequirement 3:onPodConditions:?[batch.v1.PodFailurePolicyOnPodConditionsPattern]
batch.v1.SuccessPolicy 1:rules:[batch.v1.SuccessPolicyRule]
batch.v1.SuccessPolicyRule 1:succeededIndexes:*string 2:succeededCount:*int32
batch.v1.UncountedTerminatedPods 1:succeeded:?[string]::set 2:failed:?[string]::set
certificates.v1.CertificateSigningRequest 1:metadata:?meta.ObjectMeta 2:spec:certificates.v1.CertificateSigningRequestSpec 3:status:?certificates.v1.CertificateSigningRequestStatus
certificates.v1.CertificateSigningRequestCondition 1:type:string 6:status:string 2:reason:?string 3:message:?string 4:lastUpdateTime:?time 5:lastTransitionTime:?time
certificates.v1.CertificateSigningRequestSpec 1:request:bytes 7:signerName:string 8:expirationSeconds:*int32 5:usages:?[string] 2:username:?string 3:uid:?string 4:groups:?[string] 6:extra:?{[string]}
certificates.v1.CertificateSigningRequestStatus 1:conditions:?[certificates.v1.CertificateSigningRequestCondition]::type 2:certificate:?bytes
coordination.v1.Lease 1:metadata:?meta.ObjectMeta 2:spec:?coordination.v1.LeaseSpec
coordination.v1.LeaseSpec 1:holderIdentity:*string 2:leaseDurationSeconds:*int32 3:acquireTime:*microTime 4:renewTime:*microTime 5:leaseTransitions:*int32 6:strategy:*string 7:preferredHolder:*string
discovery.v1.Endpoint 1:addresses:[string]::set 2:conditions:?discovery.v1.EndpointConditions 3:hostname:*string 4:targetRef:*core.v1.ObjectReference 5:deprecatedTopology:?{string} 6:nodeName:*string 7:zone:*string 8:hints:*discovery.v1.EndpointHints
discovery.v1.EndpointConditions 1:ready:*bool 2:serving:*bool 3:terminating:*bool
discovery.v1.EndpointHints 1:forZones:?[discovery.v1.ForZone] 2:forNodes:?[discovery.v1.ForNode]
discovery.v1.EndpointPort atomic 1:name:*string 2:protocol:*string 3:port:*int32 4:appProtocol:*string
discovery.v1.EndpointSlice 1:metadata:?meta.ObjectMeta 4:addressType:string 2:endpoints:[discovery.v1.Endpoint] 3:ports:[discovery.v1.EndpointPort]
discovery.v1.ForNode 1:name:string
discovery.v1.ForZone 1:name:string
events.v1.Event 1:metadata:meta.ObjectMeta 2:eventTime:microTime 3:series:*events.v1.EventSeries 4:reportingController:?string 5:reportingInstance:?string 6:action:?string 7:reason:?string 8:regarding:?core.v1.ObjectReference 9:related:*core.v1.ObjectReference 10:note:?string 11:type:?string 12:deprecatedSource:?core.v1.EventSource 13:deprecatedFirstTimestamp:?time 14:deprecatedLastTimestamp:?time 15:deprecatedCount:?int32
events.v1.EventSeries 1:count:int32 2:lastObservedTime:microTime
flowcontrol.v1.ExemptPriorityLevelConfiguration 1:nominalConcurrencyShares:*int32 2:lendablePercent:*int32
flowcontrol.v1.FlowDistinguisherMethod 1:type:string
flowcontrol.v1.FlowSchema 1:metadata:?meta.ObjectMeta 2:spec:?flowcontrol.v1.FlowSchemaSpec 3:status:?flowcontrol.v1.FlowSchemaStatus
flowcontrol.v1.FlowSchemaCondition 1:type:?string 2:status:?string 3:lastTransitionTime:?time 4:reason:?string 5:message:?string
flowcontrol.v1.FlowSchemaSpec 1:priorityLevelConfiguration:flowcontrol.v1.PriorityLevelConfigurationReference 2:matchingPrecedence:int32 3:distinguisherMethod:*flowcontrol.v1.FlowDistinguisherMethod 4:rules:?[flowcontrol.v1.PolicyRulesWithSubjects]
flowcontrol.v1.FlowSchemaStatus 1:conditions:?[flowcontrol.v1.FlowSchemaCondition]:type:type
flowcontrol.v1.GroupSubject 1:name:string
flowcontrol.v1.LimitResponse 1:type:string 2:queuing:*flowcontrol.v1.QueuingConfiguration
flowcontrol.v1.LimitedPriorityLevelConfiguration 1:nominalConcurrencyShares:*int32 2:limitResponse:?flowcontrol.v1.LimitResponse 3:lendablePercent:*int32 4:borrowingLimitPercent:*int32
flowcontrol.v1.NonResourcePolicyRule 1:verbs:[string]::set 6:nonResourceURLs:[string]::set
flowcontrol.v1.PolicyRulesWithSubjects 1:subjects:[flowcontrol.v1.Subject] 2:resourceRules:?[flowcontrol.v1.ResourcePolicyRule] 3:nonResourceRules:?[flowcontrol.v1.NonResourcePolicyRule]
flowcontrol.v1.PriorityLevelConfiguration 1:metadata:?meta.ObjectMeta 2:spec:?flowcontrol.v1.PriorityLevelConfigurationSpec 3:status:?flowcontrol.v1.PriorityLevelConfigurationStatus
flowcontrol.v1.PriorityLevelConfigurationCondition 1:type:?string 2:status:?string 3:lastTransitionTime:?time 4:reason:?string 5:message:?string
flowcontrol.v1.PriorityLevelConfigurationReference 1:name:string
flowcontrol.v1.PriorityLevelConfigurationSpec 1:type:string 2:limited:*flowcontrol.v1.LimitedPriorityLevelConfiguration 3:exempt:*flowcontrol.v1.ExemptPriorityLevelConfiguration
flowcontrol.v1.PriorityLevelConfigurationStatus 1:conditions:?[flowcontrol.v1.PriorityLevelConfigurationCondition]:type:type
flowcontrol.v1.QueuingConfiguration 1:queues:int32 2:handSize:int32 3:queueLengthLimit:int32
flowcontrol.v1.ResourcePolicyRule 1:verbs:[string]::set 2:apiGroups:[string]::set 3:resources:[string]::set 4:clusterScope:?bool 5:namespaces:[string]::set
flowcontrol.v1.ServiceAccountSubject 1:namespace:string 2:name:string
flowcontrol.v1.Subject 1:kind:string 2:user:*flowcontrol.v1.UserSubject 3:group:*flowcontrol.v1.GroupSubject 4:serviceAccount:*flowcontrol.v1.ServiceAccountSubject
flowcontrol.v1.UserSubject 1:name:string
networking.v1.HTTPIngressPath 1:path:?string 3:pathType:*string 2:backend:networking.v1.IngressBackend
networking.v1.HTTPIngressRuleValue 1:paths:[networking.v1.HTTPIngressPath]
networking.v1.IPAddress 1:metadata:?meta.ObjectMeta 2:spec:?networking.v1.IPAddressSpec
networking.v1.IPAddressSpec 1:parentRef:*networking.v1.ParentReference
networking.v1.IPBlock 1:cidr:string 2:except:?[string]
networking.v1.Ingress 1:metadata:?meta.ObjectMeta 2:spec:?networking.v1.IngressSpec 3:status:?networking.v1.IngressStatus
networking.v1.IngressBackend 4:service:*networking.v1.IngressServiceBackend 3:resource:*core.v1.TypedLocalObjectReference
networking.v1.IngressClass 1:metadata:?meta.ObjectMeta 2:spec:?networking.v1.IngressClassSpec
networking.v1.IngressClassParametersReference 1:apiGroup:*string 2:kind:string 3:name:string 4:scope:*string 5:namespace:*string
networking.v1.IngressClassSpec 1:controller:?string 2:parameters:*networking.v1.IngressClassParametersReference
networking.v1.IngressLoadBalancerIngress 1:ip:?string 2:hostname:?string 4:ports:?[networking.v1.IngressPortStatus]
networking.v1.IngressLoadBalancerStatus 1:ingress:?[networking.v1.IngressLoadBalancerIngress]
networking.v1.IngressPortStatus 1:port:int32 2:protocol:string 3:error:*string
networking.v1.IngressRule 1:host:?string 2::networking.v1.IngressRuleValue
networking.v1.IngressRuleValue 1:http:*networking.v1.HTTPIngressRuleValue
networking.v1.IngressServiceBackend 1:name:string 2:port:?networking.v1.ServiceBackendPort
networking.v1.IngressSpec 4:ingressClassName:*string 1:defaultBackend:*networking.v1.IngressBackend 2:tls:?[networking.v1.IngressTLS] 3:rules:?[networking.v1.IngressRule]
networking.v1.IngressStatus 1:loadBalancer:?networking.v1.IngressLoadBalancerStatus
networking.v1.IngressTLS 1:hosts:?[string] 2:secretName:?string
networking.v1.NetworkPolicy 1:metadata:?meta.ObjectMeta 2:spec:?networking.v1.NetworkPolicySpec
networking.v1.NetworkPolicyEgressRule 1:ports:?[networking.v1.NetworkPolicyPort] 2:to:?[networking.v1.NetworkPolicyPeer]
networking.v1.NetworkPolicyIngressRule 1:ports:?[networking.v1.NetworkPolicyPort] 2:from:?[networking.v1.NetworkPolicyPeer]
networking.v1.NetworkPolicyPeer 1:podSelector:*meta.LabelSelector 2:namespaceSelector:*meta.LabelSelector 3:ipBlock:*networking.v1.IPBlock
networking.v1.NetworkPolicyPort 1:protocol:*string 2:port:*intOrString 3:endPort:*int32
networking.v1.NetworkPolicySpec 1:podSelector:meta.LabelSelector 2:ingress:?[networking.v1.NetworkPolicyIngressRule] 3:egress:?[networking.v1.NetworkPolicyEgressRule] 4:policyTypes:?[string]
networking.v1.ParentReference 1:group:?string 2:resource:?string 3:namespace:?string 4:name:?string
networking.v1.ServiceBackendPort atomic 1:name:?string 2:number:?int32
networking.v1.ServiceCIDR 1:metadata:?meta.ObjectMeta 2:spec:?networking.v1.ServiceCIDRSpec 3:status:?networking.v1.ServiceCIDRStatus
networking.v1.ServiceCIDRSpec 1:cidrs:?[string]
networking.v1.ServiceCIDRStatus 1:conditions:?[meta.Condition]:type:type
node.v1.Overhead 1:podFixed:?{quantity}
node.v1.RuntimeClass 1:metadata:?meta.ObjectMeta 2:handler:string 3:overhead:*node.v1.Overhead 4:scheduling:*node.v1.Scheduling
node.v1.Scheduling 1:nodeSelector:?{string}::atomic 2:tolerations:?[core.v1.Toleration]
policy.v1.Eviction 1:metadata:?meta.ObjectMeta 2:deleteOptions:*meta.DeleteOptions
policy.v1.PodDisruptionBudget 1:metadata:?meta.ObjectMeta 2:spec:?policy.v1.PodDisruptionBudgetSpec 3:status:?policy.v1.PodDisruptionBudgetStatus
policy.v1.PodDisruptionBudgetSpec 1:minAvailable:*intOrString 2:selector:*meta.LabelSelector 3:maxUnavailable:*intOrString 4:unhealthyPodEvictionPolicy:*string
policy.v1.PodDisruptionBudgetStatus 1:observedGeneration:?int64 2:disruptedPods:?{time} 3:disruptionsAllowed:int32 4:currentHealthy:int32 5:desiredHealthy:int32 6:expectedPods:int32 7:conditions:?[meta.Condition]:type:type
rbac.v1.AggregationRule 1:clusterRoleSelectors:?[meta.LabelSelector]
rbac.v1.ClusterRole 1:metadata:?meta.ObjectMeta 2:rules:[rbac.v1.PolicyRule] 3:aggregationRule:*rbac.v1.AggregationRule
rbac.v1.ClusterRoleBinding 1:metadata:?meta.ObjectMeta 2:subjects:?[rbac.v1.Subject] 3:roleRef:rbac.v1.RoleRef
rbac.v1.PolicyRule 1:verbs:[string] 2:apiGroups:?[string] 3:resources:?[string] 4:resourceNames:?[string] 5:nonResourceURLs:?[string]
rbac.v1.Role 1:metadata:?meta.ObjectMeta 2:rules:[rbac.v1.PolicyRule]
rbac.v1.RoleBinding 1:metadata:?meta.ObjectMeta 2:subjects:?[rbac.v1.Subject] 3:roleRef:rbac.v1.RoleRef
rbac.v1.RoleRef atomic 1:apiGroup:string 2:kind:string 3:name:string
rbac.v1.Subject atomic 1:kind:string 2:apiGroup:?string 3:name:string 4:namespace:?string
resource.v1.AllocatedDeviceStatus 1:driver:string 2:pool:string 3:device:string 7:shareID:*string 4:conditions:[meta.Condition]::type 5:data:*raw 6:networkData:*resource.v1.NetworkDeviceData
resource.v1.AllocationResult 1:devices:?resource.v1.DeviceAllocationResult 3:nodeSelector:*core.v1.NodeSelector 5:allocationTimestamp:*time
resource.v1.CELDeviceSelector 1:expression:string
resource.v1.CapacityRequestPolicy 1:default:*quantity 3:validValues:?[quantity] 4:validRange:*resource.v1.CapacityRequestPolicyRange
resource.v1.CapacityRequestPolicyRange 1:min:*quantity 2:max:*quantity 3:step:*quantity
resource.v1.CapacityRequirements 1:requests:?{quantity}
resource.v1.Counter 1:value:quantity
resource.v1.CounterSet 1:name:string 2:counters:?{resource.v1.Counter}
resource.v1.Device 1:name:string 2:attributes:?{resource.v1.DeviceAttribute} 3:capacity:?{resource.v1.DeviceCapacity} 4:consumesCounters:?[resource.v1.DeviceCounterConsumption] 5:nodeName:*string 6:nodeSelector:*core.v1.NodeSelector 7:allNodes:*bool 8:taints:?[resource.v1.DeviceTaint] 9:bindsToNode:*bool 10:bindingConditions:?[string] 11:bindingFailureConditions:?[string] 12:allowMultipleAllocations:*bool
resource.v1.DeviceAllocationConfiguration 1:source:string 2:requests:?[string] 3::resource.v1.DeviceConfiguration
resource.v1.DeviceAllocationResult 1:results:?[resource.v1.DeviceRequestAllocationResult] 2:config:?[resource.v1.DeviceAllocationConfiguration]
resource.v1.DeviceAttribute 2:int:*int64 3:bool:*bool 4:string:*string 5:version:*string
resource.v1.DeviceCapacity 1:value:quantity 2:requestPolicy:*resource.v1.CapacityRequestPolicy
resource.v1.DeviceClaim 1:requests:[resource.v1.DeviceRequest] 2:constraints:?[resource.v1.DeviceConstraint] 3:config:?[resource.v1.DeviceClaimConfiguration]
resource.v1.DeviceClaimConfiguration 1:requests:?[string] 2::resource.v1.DeviceConfiguration
resource.v1.DeviceClass 1:metadata:?meta.ObjectMeta 2:spec:resource.v1.DeviceClassSpec
resource.v1.DeviceClassConfiguration 1::resource.v1.DeviceConfiguration
resource.v1.DeviceClassSpec 1:selectors:?[resource.v1.DeviceSelector] 2:config:?[resource.v1.DeviceClassConfiguration] 4:extendedResourceName:*string
resource.v1.DeviceConfiguration 1:opaque:*resource.v1.OpaqueDeviceConfiguration
resource.v1.DeviceConstraint 1:requests:?[string] 2:matchAttribute:*string 3:distinctAttribute:*string
resource.v1.DeviceCounterConsumption 1:counterSet:string 2:counters:?{resource.v1.Counter}
resource.v1.DeviceRequest 1:name:string 2:exactly:*resource.v1.ExactDeviceRequest 3:firstAvailable:?[resource.v1.DeviceSubRequest]
resource.v1.DeviceRequestAllocationResult 1:request:string 2:driver:string 3:pool:string 4:device:string 5:adminAccess:*bool 6:tolerations:?[resource.v1.DeviceToleration] 7:bindingConditions:?[string] 8:bindingFailureConditions:?[string] 9:shareID:*string 10:consumedCapacity:?{quantity}
resource.v1.DeviceSelector 1:cel:*resource.v1.CELDeviceSelector
resource.v1.DeviceSubRequest 1:name:string 2:deviceClassName:string 3:selectors:?[resource.v1.DeviceSelector] 4:allocationMode:?string 5:count:?int64 6:tolerations:?[resource.v1.DeviceToleration] 7:capacity:*resource.v1.CapacityRequirements
resource.v1.DeviceTaint 1:key:string 2:value:?string 3:effect:string 4:timeAdded:*time
resource.v1.DeviceToleration 1:key:?string 2:operator:?string 3:value:?string 4:effect:?string 5:tolerationSeconds:*int64
resource.v1.ExactDeviceRequest 1:deviceClassName:string 2:selectors:?[resource.v1.DeviceSelector] 3:allocationMode:?string 4:count:?int64 5:adminAccess:*bool 6:tolerations:?[resource.v1.DeviceToleration] 7:capacity:*resource.v1.CapacityRequirements
resource.v1.NetworkDeviceData 1:interfaceName:?string 2:ips:?[string] 3:hardwareAddress:?string
resource.v1.OpaqueDeviceConfiguration 1:driver:string 2:parameters:raw
resource.v1.ResourceClaim 1:metadata:?meta.ObjectMeta 2:spec:resource.v1.ResourceClaimSpec 3:status:?resource.v1.ResourceClaimStatus
resource.v1.ResourceClaimConsumerReference 1:apiGroup:?string 3:resource:string 4:name:string 5:uid:string
resource.v1.ResourceClaimSpec 1:devices:resource.v1.DeviceClaim
resource.v1.ResourceClaimStatus 1:allocation:*resource.v1.AllocationResult 2:reservedFor:?[resource.v1.ResourceClaimConsumerReference]:uid:uid 4:devices:?[resource.v1.AllocatedDeviceStatus]::driver,device,pool,shareID
resource.v1.ResourceClaimTemplate 1:metadata:?meta.ObjectMeta 2:spec:resource.v1.ResourceClaimTemplateSpec
resource.v1.ResourceClaimTemplateSpec 1:metadata:?meta.ObjectMeta 2:spec:resource.v1.ResourceClaimSpec
resource.v1.ResourcePool 1:name:string 2:generation:int64 3:resourceSliceCount:int64
resource.v1.ResourceSlice 1:metadata:?meta.ObjectMeta 2:spec:resource.v1.ResourceSliceSpec
resource.v1.ResourceSliceSpec 1:driver:string 2:pool:resource.v1.ResourcePool 3:nodeName:*string 4:nodeSelector:*core.v1.NodeSelector 5:allNodes:*bool 6:devices:?[resource.v1.Device] 7:perDeviceNodeSelection:*bool 8:sharedCounters:?[resource.v1.CounterSet]
scheduling.v1.PriorityClass 1:metadata:?meta.ObjectMeta 2:value:int32 3:globalDefault:?bool 4:description:?string 5:preemptionPolicy:*string
storage.v1.CSIDriver 1:metadata:?meta.ObjectMeta 2:spec:storage.v1.CSIDriverSpec
storage.v1.CSIDriverSpec 1:attachRequired:*bool 2:podInfoOnMount:*bool 3:volumeLifecycleModes:?[string]::set 4:storageCapacity:*bool 5:fsGroupPolicy:*string 6:tokenRequests:?[storage.v1.TokenRequest] 7:requiresRepublish:*bool 8:seLinuxMount:*bool 9:nodeAllocatableUpdatePeriodSeconds:*int64 10:serviceAccountTokenInSecrets:*bool
storage.v1.CSINode 1:metadata:?meta.ObjectMeta 2:spec:storage.v1.CSINodeSpec
storage.v1.CSINodeDriver 1:name:string 2:nodeID:string 3:topologyKeys:[string] 4:allocatable:*storage.v1.VolumeNodeResources
storage.v1.CSINodeSpec 1:drivers:[storage.v1.CSINodeDriver]:name:name
storage.v1.CSIStorageCapacity 1:metadata:?meta.ObjectMeta 2:nodeTopology:*meta.LabelSelector 3:storageClassName:string 4:capacity:*quantity 5:maximumVolumeSize:*quantity
storage.v1.StorageClass 1:metadata:?meta.ObjectMeta 2:provisioner:string 3:parameters:?{string} 4:reclaimPolicy:*string 5:mountOptions:?[string] 6:allowVolumeExpansion:*bool 7:volumeBindingMode:*string 8:allowedTopologies:?[core.v1.TopologySelectorTerm]
storage.v1.TokenRequest 1:audience:string 2:expirationSeconds:*int64
storage.v1.VolumeAttachment 1:metadata:?meta.ObjectMeta 2:spec:storage.v1.VolumeAttachmentSpec 3:status:?storage.v1.VolumeAttachmentStatus
storage.v1.VolumeAttachmentSource 1:persistentVolumeName:*string 2:inlineVolumeSpec:*core.v1.PersistentVolumeSpec
storage.v1.VolumeAttachmentSpec 1:attacher:string 2:source:storage.v1.VolumeAttachmentSource 3:nodeName:string
storage.v1.VolumeAttachmentStatus 1:attached:bool 2:attachmentMetadata:?{string} 3:attachError:*storage.v1.VolumeError 4:detachError:*storage.v1.VolumeError
storage.v1.VolumeAttributesClass 1:metadata:?meta.ObjectMeta 2:driverName:string 3:parameters:?{string}
storage.v1.VolumeError 1:time:?time 2:message:?string 3:errorCode:*int32
storage.v1.VolumeNodeResources 1:count:*int32
`;
